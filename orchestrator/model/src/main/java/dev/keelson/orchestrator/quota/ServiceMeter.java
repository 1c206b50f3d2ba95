package dev.keelson.orchestrator.quota;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import dev.keelson.orchestrator.value.Quantity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;

/** Counts services, their node ports and load balancers. */
final class ServiceMeter implements Meter {
  private static final String NODE_PORTS = "services.nodeports";
  private static final String BALANCERS = "services.loadbalancers";
  private static final Set<String> NAMES = Set.of("services", "count/services", NODE_PORTS, BALANCERS);

  @Override
  public boolean chargesUpdate(String subresource, ApiObject old, ApiObject service) {
    return subresource.isEmpty();
  }

  @Override
  public Amounts usage(ApiObject service) {
    var amounts = new HashMap<String, Quantity>();
    amounts.put("services", ObjectMeter.ONE);
    amounts.put("count/services", ObjectMeter.ONE);
    var spec = Service.of(service.json()).spec();
    switch (spec.type()) {
      case NODE_PORT -> amounts.put(NODE_PORTS, count(spec.ports().size()));
      case LOAD_BALANCER -> {
        amounts.put(NODE_PORTS, count(balancedPorts(spec)));
        amounts.put(BALANCERS, ObjectMeter.ONE);
      }
      default -> { }
    }
    return new Amounts(amounts);
  }

  @Override
  public Set<String> covered(Set<String> hard) {
    var covered = new HashSet<>(hard);
    covered.retainAll(NAMES);
    return covered;
  }

  /** Counts a load balancer's node ports. Without automatic allocation, only explicit ones count. */
  private static int balancedPorts(ServiceSpec spec) {
    if (spec.allocateLoadBalancerNodePorts().orElse(true)) {
      return spec.ports().size();
    }
    return (int) spec.ports().stream().filter(port -> port.nodePort() != 0).count();
  }

  private static Quantity count(int number) {
    return Quantity.parse(String.valueOf(number));
  }
}
