package dev.keelson.orchestrator.client.files;

import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A node's progress with the shared images, in an annotation of its Node. It only informs the administrator.
 *
 * @param version the catalog's version
 * @param done whether the node has tried every image of that version
 * @param failures the causes, by the name of the image
 */
public record ImageReport(String version, boolean done, Map<String, String> failures) {
  public static final String ANNOTATION = "keelson.dev/shared-images";

  private static final int CAUSE_LENGTH_MAX = 400;

  /** Returns a line with the version and the state, followed by one line for each failure. */
  public String text() {
    var text = new StringBuilder(version + (done ? " done" : " importing"));
    new TreeMap<>(failures).forEach((image, cause) -> text.append("\n" + image + " " + printable(cause)));
    return text.toString();
  }

  public static Optional<ImageReport> of(Node node) {
    var lines = node.annotation(ANNOTATION).lines().map(line -> List.of(line.split(" ", 2)))
        .filter(words -> words.size() == 2).toList();
    var failures = new TreeMap<String, String>();
    lines.stream().skip(1).forEach(words -> failures.put(words.getFirst(), printable(words.getLast())));
    return lines.stream().findFirst()
        .map(words -> new ImageReport(words.getFirst(), words.getLast().equals("done"), failures));
  }

  private static String printable(String cause) {
    return cause.substring(0, Math.min(cause.length(), CAUSE_LENGTH_MAX)).replaceAll("[\\p{Cc}\\p{Cs}]+", " ");
  }
}
