package dev.keelson.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.patch.JsonPatch;
import dev.keelson.orchestrator.patch.MergePatch;
import dev.keelson.orchestrator.patch.StrategicMergePatch;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The input is applied to a pod as each type of patch. The stored pod must not change, and the result is decoded. */
final class PatchTarget implements FuzzTarget {
  private static final Target KIND = CodecTarget.kind("v1", "Pod");
  private static final ObjectNode POD = CodecTarget.CODEC.decode("""
      {"metadata": {"name": "p", "labels": {"a": "1", "b/c": "2"}, "finalizers": ["x", "y"]},
       "spec": {"containers": [{"name": "a", "args": ["1", "2"], "ports": [{"containerPort": 80}]}, {"name": "b"}],
                "volumes": [{"name": "v", "emptyDir": {}}], "tolerations": [{"key": "k"}]}}
      """.getBytes(UTF_8), Format.JSON, KIND).object();

  @Override
  public void check(byte[] input) {
    CodecTarget.accepted(() -> Codec.parse(input, Format.JSON)).ifPresent(patch -> {
      apply(pod -> JsonPatch.apply(pod, patch.root()));
      apply(pod -> StrategicMergePatch.apply(pod, patch.root(), KIND.shape()));
      apply(pod -> MergePatch.apply(pod, patch.root()))
          .ifPresent(once -> assertEquals(once, MergePatch.apply(once, patch.root()), "a merge patch is idempotent"));
    });
  }

  private static Optional<ObjectNode> apply(UnaryOperator<ObjectNode> patch) {
    var original = POD.deepCopy();
    var patched = CodecTarget.accepted(() -> patch.apply(original));
    assertEquals(POD, original);
    patched.flatMap(pod -> CodecTarget.accepted(() -> CodecTarget.CODEC.decode(pod, KIND)))
        .ifPresent(decoded -> CodecTarget.checkRoundTrips(decoded.object(), KIND));
    return patched;
  }

  /** Operations that copy may double the object up to their limit. */
  @Override
  public long baseBytesMax() {
    return 256 << 20;
  }
}
