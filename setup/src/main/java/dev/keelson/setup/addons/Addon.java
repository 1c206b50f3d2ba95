package dev.keelson.setup.addons;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.codec.encode.YamlText;
import dev.keelson.orchestrator.types.core.v1.Container;
import java.util.List;
import java.util.stream.Stream;

/**
 * An optional component. Its manifest is the resource {@code NAME.yaml}, which begins with the add-on's namespace.
 *
 * @param usage printed after the add-on has been enabled
 */
public record Addon(String name, String description, String usage) {
  public static final List<Addon> ALL = List.of(
      new Addon("ingress", "Traefik, for Ingress and the Gateway API", """
          The address of all routes: kubectl -n keelson-ingress get service traefik
          It stays <pending> if the servers have no --load-balancer-pool; use the Service's node ports then."""),
      new Addon("logging", "Collects the logs of all pods, and has a page to search them", """
          To search the logs, run "kubectl -n keelson-logging port-forward deploy/store 8080",
          and open http://localhost:8080."""),
      new Addon("monitoring", "Prometheus, with alerts and dashboards for store, API and nodes", """
          For the dashboards, run "kubectl -n keelson-monitoring port-forward svc/prometheus 9090",
          and open http://localhost:9090/user/. Every pod can read the metrics."""),
      new Addon("registry", "Image registry on port 30050 of every node", """
          Push images to NODE-ADDRESS:30050/NAME over plain HTTP, and run them as localhost:30050/NAME.
          The registry has no authentication: anyone who can reach a node can read and replace its images."""));

  public static Addon named(String name) {
    return ALL.stream().filter(addon -> addon.name.equals(name)).findFirst().orElseThrow(() -> new UserError(
        "there is no add-on \"" + name + "\"; the add-ons are: "
            + ALL.stream().map(Addon::name).collect(joining(", "))));
  }

  public String namespace() {
    return "keelson-" + name;
  }

  public List<String> images() {
    return objects().stream().map(object -> object.path("spec"))
        .flatMap(spec -> Stream.of("initContainers", "containers").flatMap(list -> spec.findValues(list).stream()))
        .filter(JsonNode::isArray).flatMap(JsonNode::valueStream).map(container -> Container.of(container).image())
        .distinct().toList();
  }

  /** The manifest as YAML that needs no other file. */
  public String manifest() {
    return objects().stream().map(object -> new String(YamlText.of(object), UTF_8)).collect(joining("---\n"));
  }

  /** Returns the objects in the order in which they are applied. */
  List<ObjectNode> objects() {
    return AddonManifest.read(name + ".yaml");
  }
}
