package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.ImageName;
import dev.keelson.base.GoRpcError;
import java.util.Optional;
import java.util.regex.Pattern;

/** Images that no registry has, and what a runtime says of them. */
final class MissingImage {
  /** As people name what must not be found: {@code foo:non-existent}. */
  private static final Pattern MISSING =
      Pattern.compile("non-?existent|non-?existing|does-?not-?exist|no-such-(?:image|tag)");

  private MissingImage() {}

  /** Of a registry in the domain that is never there (RFC 2606), or an image that says itself that it is not. */
  static Optional<String> objection(ImageName image) {
    var unpacked = "failed to pull and unpack image \"" + image + "\": failed to resolve reference \"" + image + "\": ";
    if (image.registry().endsWith(".invalid")) {
      return Optional.of(
          GoRpcError.text("UNKNOWN", unpacked + "dial tcp: lookup " + image.registry() + ": no such host"));
    }
    return MISSING.matcher(image.path() + image.tag()).find()
        ? Optional.of(GoRpcError.text("NOT_FOUND", unpacked + image + ": not found")) : Optional.empty();
  }
}
