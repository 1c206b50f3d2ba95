package dev.keelson.agent.cgroup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.defaults.PodDefaults;
import dev.keelson.orchestrator.types.core.v1.Pod;

/** Pods for tests, written as JSON with single quotes. */
public final class Pods {
  private Pods() {}

  /** A pod whose containers have these {@code resources}, and are called c0, c1 …. */
  public static Pod of(String uid, String... resources) {
    var pod = json("{'metadata': {'name': '" + uid + "', 'namespace': 'ns', 'uid': '" + uid + "'}, 'spec': {}}");
    var containers = pod.withObject("/spec").putArray("containers");
    for (int i = 0; i < resources.length; i++) {
      containers.addObject().put("name", "c" + i).set("resources", json(resources[i]));
    }
    return Pod.of(pod);
  }

  /** The same with the API server's defaults: a missing request equals the limit. */
  static Pod defaulted(String uid, String... resources) {
    var pod = of(uid, resources);
    PodDefaults.pod(pod);
    return pod;
  }

  public static Pod pod(String text) {
    return Pod.of(json(text));
  }

  public static ObjectNode json(String text) {
    try {
      return (ObjectNode) new ObjectMapper().readTree(text.replace('\'', '"'));
    } catch (JsonProcessingException wrong) {
      throw new IllegalArgumentException(text, wrong);
    }
  }
}
