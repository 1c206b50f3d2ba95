package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.ImageName;
import dev.keelson.base.GoRpcError;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes images whose pull should fail, and produces containerd's error for them. */
final class MissingImage {
  /** Common names for images that must not be found, such as {@code foo:non-existent}. */
  private static final Pattern MISSING =
      Pattern.compile("non-?existent|non-?existing|does-?not-?exist|no-such-(?:image|tag)");

  private MissingImage() {}

  /** Returns the pull error if the registry is in {@code .invalid} (RFC 2606), or the name matches {@link #MISSING}. */
  static Optional<String> pullError(ImageName image) {
    var unpacked = "failed to pull and unpack image \"" + image + "\": failed to resolve reference \"" + image + "\": ";
    if (image.registry().endsWith(".invalid")) {
      return Optional.of(
          GoRpcError.text("UNKNOWN", unpacked + "dial tcp: lookup " + image.registry() + ": no such host"));
    }
    return MISSING.matcher(image.path() + image.tag()).find()
        ? Optional.of(GoRpcError.text("NOT_FOUND", unpacked + image + ": not found")) : Optional.empty();
  }
}
