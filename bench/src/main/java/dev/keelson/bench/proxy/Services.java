package dev.keelson.bench.proxy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.network.proxy.PlanChange;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.Observations;
import dev.keelson.agent.network.proxy.plan.Planner;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ChangeEvent;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;

/** Generates Services with two endpoints each. Only the main thread changes them. */
final class Services {
  static final NodeLocation LOCATION = new NodeLocation("m1", "", List.of("10.244.1.0/24"));

  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<ObjectNode> services = new ArrayList<>();
  private final List<ObjectNode> slices = new ArrayList<>();
  private final SortedMap<ObjectKey, List<PortPlan>> plans = new TreeMap<>();

  Services(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      services.add((ObjectNode) JSON.readTree("""
          {"metadata": {"namespace": "default", "name": "s%1$d", "resourceVersion": "1"},
           "spec": {"clusterIP": "%2$s", "clusterIPs": ["%2$s"], "ports": [{"name": "http", "port": 80}]}}"""
          .formatted(i, clusterIp(i))));
      slices.add(slice(i, 0));
      plans.put(ObjectKey.of(services.get(i)), plan(i, slices.get(i)));
    }
  }

  private List<PortPlan> plan(int service, ObjectNode slice) {
    return Planner.plan(
        Service.of(services.get(service)), List.of(EndpointSlice.of(slice)), LOCATION, Observations.NONE);
  }

  static String clusterIp(int service) {
    return "10.%d.%d.%d".formatted(96 + (service >> 16), (service >> 8) & 255, service & 255);
  }

  /** Returns an EndpointSlice whose second endpoint depends on the generation. */
  static ObjectNode slice(int service, int generation) throws IOException {
    int high = (service >> 8) & 63;
    return (ObjectNode) JSON.readTree("""
        {"metadata": {"namespace": "default", "name": "s%1$d-a", "resourceVersion": "1",
           "labels": {"kubernetes.io/service-name": "s%1$d"}},
         "addressType": "IPv4", "ports": [{"name": "http", "port": 8080, "protocol": "TCP"}],
         "endpoints": [{"addresses": ["10.244.%2$d.%3$d"], "nodeName": "m2", "conditions": {"ready": true}},
                       {"addresses": ["10.24%4$d.%2$d.%3$d"], "nodeName": "m3", "conditions": {"ready": true}}]}"""
        .formatted(service, high, service & 255, 5 + generation % 5));
  }

  /** Returns the change for an initial sync. */
  PlanChange all() {
    return new PlanChange(LOCATION, plans, plans, false);
  }

  /** Returns an incremental change of one endpoint. */
  PlanChange change(int service, int generation) throws IOException {
    var key = ObjectKey.of(services.get(service));
    var former = new TreeMap<ObjectKey, List<PortPlan>>();
    former.put(key, plans.getOrDefault(key, List.of()));
    plans.put(key, plan(service, slice(service, generation)));
    return new PlanChange(LOCATION, plans, former, true);
  }

  /** Returns a fake API client that lists these objects and delivers no watch events. */
  ApiClient api() {
    return (ApiClient) Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, arguments) -> switch (method.getName()) {
          case "listForCache" -> new ListResult(((ResourceType) arguments[0]).plural().equals("services")
              ? services : slices, "1");
          case "watch" -> new EmptyWatch();
          default -> throw new UnsupportedOperationException(method.getName());
        });
  }

  private record EmptyWatch(CountDownLatch end) implements ChangeStream {
    EmptyWatch() {
      this(new CountDownLatch(1));
    }

    @Override
    public Optional<ChangeEvent> next() {
      try {
        end.await();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
      return Optional.empty();
    }

    @Override
    public void close() {
      end.countDown();
    }
  }
}
