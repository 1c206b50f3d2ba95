package dev.keelson.agent.pod.staticpod;

import dev.keelson.base.Sha256;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.codec.SettingsFile;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.defaults.PodDefaults;
import dev.keelson.orchestrator.pod.FencingRequest;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.Rules;
import dev.keelson.orchestrator.rules.pod.PodRules;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import dev.keelson.orchestrator.types.core.v1.Toleration;
import dev.keelson.orchestrator.types.core.v1.TolerationOperator;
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
  /** The annotation with the hash of the manifest, which is also the pod's uid. */
  static final String HASH_ANNOTATION = "kubernetes.io/config.hash";

  static final String SOURCE_ANNOTATION = "kubernetes.io/config.source";

  private Manifest() {}

  /** Parses a file. An error names the file, the line and the cause. */
  static Pod parse(TextFile file, String nodeName, Consumer<String> warnings) throws IOException {
    try {
      return parse(file.text(), file.name(), nodeName, warnings);
    } catch (BadManifest invalid) {
      var settings = new SettingsFile(file);
      var _ = settings.object(); // its syntax errors are clearer than the API's
      throw settings.error(String.valueOf(invalid.getMessage()));
    }
  }

  /**
   * Parses the text of a manifest.
   *
   * @param filePath the file's path, because the same text in another file is another pod
   * @param warnings receives a message for each field that has no effect
   */
  static Pod parse(String text, String filePath, String nodeName, Consumer<String> warnings) throws BadManifest {
    if (text.isBlank()) {
      throw new BadManifest("the file is empty");
    }
    var pod = decoded(text);
    if (!pod.metadata().annotations().getOrDefault(FencingRequest.ANNOTATION, "false").equals("false")) {
      throw new BadManifest("a static pod runs without the servers and cannot be fenced; remove the annotation "
          + FencingRequest.ANNOTATION);
    }
    var hash = hash(pod + "\nhost:" + nodeName + "\nfile:" + filePath);
    assignToNode(pod, hash, nodeName);
    PodDefaults.pod(pod);
    pod.editStatus().setPhase(PodPhase.PENDING);
    // Pods that an earlier agent started must keep running. Pod-level resources could change their cgroup.
    if (!pod.spec().resources().isEmpty()) {
      warnings.accept("spec.resources has no effect in a static pod; set the resources of its containers instead");
    }
    pod.editSpec().removeResources();
    var errors = Rules.of(Release.LATEST).withLegacyRules().validateCreate(PodRules.POD, true, pod.tree());
    if (!errors.isEmpty()) {
      throw new BadManifest(
          errors.stream().map(each -> each.path() + ": " + each.body()).collect(Collectors.joining(", ")));
    }
    return pod;
  }

  private static Pod decoded(String text) throws BadManifest {
    var schema = Schema.load();
    var shape = schema.kind("v1", "Pod").orElseThrow().shape();
    try {
      var decoded = new Codec(schema).decode(text.getBytes(StandardCharsets.UTF_8),
          text.stripLeading().startsWith("{") ? Format.JSON : Format.YAML, new Target("v1", "Pod", shape));
      if (!decoded.problems().isEmpty()) {
        throw new BadManifest(decoded.strictText());
      }
      return Pod.of(decoded.object());
    } catch (Refusal unreadable) {
      throw new BadManifest(String.valueOf(unreadable.getMessage()));
    }
  }

  private static void assignToNode(Pod pod, String hash, String nodeName) {
    var metadata = pod.editMetadata().setName(pod.name() + "-" + nodeName).setUid(hash);
    if (metadata.namespace().isEmpty()) {
      metadata.setNamespace("default");
    }
    metadata.editAnnotations().put(HASH_ANNOTATION, hash);
    metadata.editAnnotations().put(SOURCE_ANNOTATION, "file");
    var spec = pod.editSpec().setNodeName(nodeName);
    // Taints never evict static pods.
    spec.editTolerations()
        .add(Toleration.empty().setOperator(TolerationOperator.EXISTS).setEffect(TaintEffect.NO_EXECUTE));
    pod.setStatus(PodStatus.empty().setPhase(PodPhase.PENDING));
  }

  private static String hash(String text) {
    var sum = Sha256.of(text);
    return HexFormat.of().formatHex(sum, 0, 16);
  }
}
