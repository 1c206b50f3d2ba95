package dev.keelson.agent.pod.staticpod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Sha256;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.codec.SettingsFile;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.defaults.PodDefaults;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.Rules;
import dev.keelson.orchestrator.rules.pod.PodRules;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Parses a manifest like the API server would, and turns it into the pod that the node runs, as kubelet's {@code
 * applyDefaults} does. The API's schema is loaded for each file and not kept, to save memory.
 */
final class Manifest {
  /** Says of a pod what it is, and changes with the file: also the uid under which the pod runs. */
  static final String HASH = "kubernetes.io/config.hash";

  static final String SOURCE = "kubernetes.io/config.source";

  private Manifest() {}

  /** The pod of a file. The error names the file, the line and the cause. */
  static ObjectNode pod(TextFile file, String nodeName, Consumer<String> warnings) throws IOException {
    try {
      return pod(file.text(), file.name(), nodeName, warnings);
    } catch (BadManifest wrong) {
      var settings = new SettingsFile(file);
      var _ = settings.object(); // its errors of syntax are clearer than those for clients of the API
      throw settings.error(String.valueOf(wrong.getMessage()));
    }
  }

  /**
   * The pod of a file's text.
   *
   * @param place of the file: the same text in another file is another pod
   * @param warnings gets a sentence for each field that has no effect
   */
  static ObjectNode pod(String text, String place, String nodeName, Consumer<String> warnings) throws BadManifest {
    if (text.isBlank()) {
      throw new BadManifest("the file is empty");
    }
    var pod = decoded(text);
    var hash = hash(pod + "\nhost:" + nodeName + "\nfile:" + place);
    place(pod, hash, nodeName);
    PodDefaults.pod(pod);
    pod.withObjectProperty("status").put("phase", "Pending");
    // Pods that an earlier agent started must keep running. Pod-level resources could change their cgroup.
    var resources = pod.withObjectProperty("spec").remove("resources");
    if (resources != null && !resources.isEmpty()) {
      warnings.accept("spec.resources has no effect in a static pod; set the resources of its containers instead");
    }
    var errors = Rules.of(Release.LATEST).lenient().create(PodRules.POD, true, pod);
    if (!errors.isEmpty()) {
      throw new BadManifest(
          errors.stream().map(each -> each.path() + ": " + each.body()).collect(Collectors.joining(", ")));
    }
    return pod;
  }

  private static ObjectNode decoded(String text) throws BadManifest {
    var schema = Schema.load();
    var shape = schema.kind("v1", "Pod").orElseThrow().shape();
    try {
      var decoded = new Codec(schema).decode(text.getBytes(StandardCharsets.UTF_8),
          text.stripLeading().startsWith("{") ? Format.JSON : Format.YAML, new Target("v1", "Pod", shape));
      if (!decoded.problems().isEmpty()) {
        throw new BadManifest(decoded.strictText());
      }
      return decoded.object();
    } catch (Refusal unreadable) {
      throw new BadManifest(String.valueOf(unreadable.getMessage()));
    }
  }

  private static void place(ObjectNode pod, String hash, String nodeName) {
    var metadata = pod.withObjectProperty("metadata");
    metadata.put("name", metadata.path("name").asText("") + "-" + nodeName).put("uid", hash);
    if (metadata.path("namespace").asText("").isEmpty()) {
      metadata.put("namespace", "default");
    }
    metadata.withObjectProperty("annotations").put(HASH, hash).put(SOURCE, "file");
    var spec = pod.withObjectProperty("spec").put("nodeName", nodeName);
    // No taint drives a node's own pods away.
    spec.withArrayProperty("tolerations").addObject().put("operator", "Exists").put("effect", "NoExecute");
    pod.putObject("status").put("phase", "Pending");
  }

  private static String hash(String text) {
    var sum = Sha256.of(text);
    return HexFormat.of().formatHex(sum, 0, 16);
  }
}
