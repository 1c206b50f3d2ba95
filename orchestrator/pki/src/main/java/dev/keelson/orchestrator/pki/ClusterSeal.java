package dev.keelson.orchestrator.pki;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Encrypts stored data that only servers may read, with a key derived from the private key of the cluster's CA. During
 * a rotation, servers have two such keys.
 *
 * @param boxes one for each CA key, the signing CA's first; empty if the CA's key is kept elsewhere
 */
public record ClusterSeal(List<SealedBox> boxes) {
  public ClusterSeal {
    boxes = List.copyOf(boxes);
  }

  /** Creates a seal from the CA keys among these {@link SharedKeyFiles}. */
  public static ClusterSeal of(Map<String, String> files, String purpose) throws IOException {
    var boxes = new ArrayList<SealedBox>();
    for (var name : List.of("ca.key", "ca-next.key", "ca-previous.key")) {
      var text = files.getOrDefault(name, "");
      if (!text.isEmpty()) {
        boxes.add(new SealedBox(Keys.parsePrivate(text, name).getEncoded(), purpose));
      }
    }
    return new ClusterSeal(boxes);
  }

  /** Encrypts once for each key, so that a server that has only one of them can read it. */
  public List<String> seal(byte[] plain, RandomGenerator random) {
    return boxes.stream().map(box -> box.seal(plain, random)).toList();
  }

  /** Returns empty if none of the texts was sealed with one of these keys. */
  public Optional<byte[]> open(List<String> texts) {
    return boxes.stream().flatMap(box -> texts.stream().flatMap(text -> box.open(text).stream())).findFirst();
  }
}
