package dev.keelson.agent.network.proxy;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.Observations;
import dev.keelson.agent.network.proxy.plan.Planner;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Services and their slices as a test writes them: in JSON with names that need no quotes. */
public final class SampleCluster {
  /** Where the rules are for, unless a test says otherwise. */
  public static final NodeLocation PLACE = new NodeLocation("m1", "north", List.of("10.244.1.0/24"));

  private static final ObjectMapper JSON = new ObjectMapper()
      .configure(JsonParser.Feature.ALLOW_UNQUOTED_FIELD_NAMES, true)
      .configure(JsonParser.Feature.ALLOW_SINGLE_QUOTES, true);

  private final List<ObjectNode> services = new ArrayList<>();
  private final List<ObjectNode> slices = new ArrayList<>();

  public static ObjectNode read(String text) {
    try {
      return (ObjectNode) JSON.readTree(text);
    } catch (IOException wrong) {
      throw new UncheckedIOException(wrong);
    }
  }

  /** From lines such as {@code service web {...}}, {@code status {...}}, {@code endpoints 8080 10.244.1.2 ...}. */
  public static SampleCluster parse(List<String> lines) {
    var cluster = new SampleCluster();
    for (var line : lines) {
      var words = line.split(" ", 3);
      switch (words[0]) {
        case "service" -> cluster.service(words[1], words[2]);
        case "status" -> cluster.services.getLast().set("status", read(line.substring("status ".length())));
        case "endpoints" -> cluster.endpoints(Integer.parseInt(words[1]), words[2].split(" "));
        case "endpoint" -> {
          var rest = words[2].split(" ", 2);
          cluster.endpoint(Integer.parseInt(words[1]), rest[0], rest[1]);
        }
        default -> throw new IllegalArgumentException(line);
      }
    }
    return cluster;
  }

  /** In the namespace {@code default}. */
  public SampleCluster service(String name, String spec) {
    services.add(read("{metadata: {namespace: 'default', name: '" + name + "'}, spec: " + spec + "}"));
    return this;
  }

  /** The same with a status. */
  public SampleCluster service(String name, String spec, String status) {
    service(name, spec).services.getLast().set("status", read(status));
    return this;
  }

  /** Adds to the service named last an endpoint for each of the addresses, ready. */
  public SampleCluster endpoints(int port, String... addresses) {
    for (var address : addresses) {
      endpoint(port, address, "conditions: {ready: true}");
    }
    return this;
  }

  /** Adds one of the node m1 if its address is in 10.244.1.0/24 or fd00:0:1::/48, of m2 likewise, and so on. */
  public SampleCluster endpoint(int port, String address, String fields) {
    var service = services.getLast();
    var name = service.path("metadata").path("name").asText();
    for (var each : service.path("spec").path("ports")) {
      slices.add(read("""
          {metadata: {namespace: 'default', name: '%s-%d', labels: {'kubernetes.io/service-name': '%s'}},
           addressType: '%s', ports: [{name: '%s', port: %d, protocol: '%s'}],
           endpoints: [{addresses: ['%s'], nodeName: '%s', %s}]}"""
          .formatted(name, slices.size(), name, address.contains(":") ? "IPv6" : "IPv4", each.path("name").asText(),
              port, each.path("protocol").asText("TCP"), address, "m" + address.split("[.:]", -1)[2], fields)));
    }
    return this;
  }

  /** Labels all slices so far as written by this controller. */
  SampleCluster managedBy(String controller) {
    slices.forEach(slice -> slice.withObject("/metadata/labels")
        .put("endpointslice.kubernetes.io/managed-by", controller));
    return this;
  }

  /** Makes them objects of an API; slices of the same name are replaced. */
  public void put(MemoryApi api) {
    services.forEach(service -> api.put(ResourceTypes.SERVICES, service));
    slices.forEach(slice -> api.put(ResourceTypes.ENDPOINT_SLICES, slice));
  }

  public boolean isEmpty() {
    return services.isEmpty();
  }

  public List<PortPlan> plans() {
    return plans(PLACE);
  }

  public List<PortPlan> plans(NodeLocation nodeLocation) {
    return plans(nodeLocation, Observations.NONE);
  }

  List<PortPlan> plans(NodeLocation nodeLocation, Observations observed) {
    return services.stream()
        .flatMap(service -> Planner.plan(Service.of(service), EndpointSlice.TYPE.views(slices.stream()
        .filter(slice -> slice.path("metadata").path("labels").path("kubernetes.io/service-name").asText()
            .equals(service.path("metadata").path("name").asText())).toList()), nodeLocation, observed).stream())
        .toList();
  }
}
