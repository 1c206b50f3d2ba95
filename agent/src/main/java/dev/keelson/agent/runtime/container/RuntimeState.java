package dev.keelson.agent.runtime.container;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.node.HandlerFeatures;
import dev.keelson.agent.runtime.cri.proto.RuntimeCondition;
import dev.keelson.agent.runtime.cri.proto.StatusResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Interprets the response to CRI's Status call. */
public record RuntimeState(StatusResponse response) {
  private static final String RUNTIME_READY = "RuntimeReady";
  private static final String NETWORK_READY = "NetworkReady";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Returns why pods cannot run, in kubelet's words, which people search for. Only two conditions count. */
  public List<String> problems() {
    return Stream.concat(
        failed(RUNTIME_READY).map(details -> "container runtime not ready: " + details).stream(),
        networkProblem().stream()).toList();
  }

  Optional<String> networkProblem() {
    return failed(NETWORK_READY).map(details -> "container runtime network not ready: " + details);
  }

  /** Returns the other conditions that are false, such as containerd's deprecation warnings. */
  public List<String> warnings() {
    return falseConditions().filter(condition -> !List.of(RUNTIME_READY, NETWORK_READY).contains(condition.getType()))
        .map(RuntimeState::details).toList();
  }

  private Optional<String> failed(String type) {
    return falseConditions().filter(condition -> condition.getType().equals(type)).findFirst()
        .map(RuntimeState::details);
  }

  private Stream<RuntimeCondition> falseConditions() {
    return response.getStatus().getConditionsList().stream().filter(condition -> !condition.getStatus());
  }

  private static String details(RuntimeCondition condition) {
    return condition.getType() + "=false reason:" + condition.getReason() + " message:" + condition.getMessage();
  }

  /** Returns the handlers by name. containerd 1.x lists none, so they come from the verbose status's configuration. */
  public List<HandlerFeatures> handlers() {
    var handlers = response.getRuntimeHandlersCount() == 0
        ? configuredHandlers().map(name -> new HandlerFeatures(name, false, false))
        : response.getRuntimeHandlersList().stream().map(handler -> new HandlerFeatures(handler.getName(),
            handler.getFeatures().getRecursiveReadOnlyMounts(), handler.getFeatures().getUserNamespaces()));
    return handlers.sorted(Comparator.comparing(HandlerFeatures::name)).toList();
  }

  Optional<HandlerFeatures> handler(String name) {
    return handlers().stream().filter(handler -> handler.name().equals(name)).findFirst();
  }

  /** Whether the runtime honours {@code supplementalGroupsPolicy: Strict}. */
  public boolean hasGroupsPolicy() {
    return response.getFeatures().getSupplementalGroupsPolicy();
  }

  private Stream<String> configuredHandlers() {
    try {
      var runtimes = JSON.readTree(response.getInfoOrDefault("config", "{}")).path("containerd").path("runtimes");
      return runtimes.isEmpty() ? Stream.empty()
          : Stream.concat(Stream.of(""), runtimes.propertyStream().map(Map.Entry::getKey));
    } catch (JsonProcessingException otherRuntime) {
      return Stream.empty();
    }
  }
}
