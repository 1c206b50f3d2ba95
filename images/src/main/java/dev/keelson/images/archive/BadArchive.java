package dev.keelson.images.archive;

import java.io.IOException;

/** An archive cannot be used. The message continues a sentence that begins with the archive's name. */
final class BadArchive extends IOException {
  BadArchive(String message) {
    super(message);
  }

  static BadArchive damaged(String detail) {
    return new BadArchive("is truncated or damaged (" + detail + "): save or copy it again");
  }

  static BadArchive notAnImage(String detail) {
    return new BadArchive("is not an image archive (" + detail + "): create one with \"docker save -o FILE NAME\"");
  }

  /** Shortens text from an archive and replaces its control characters, for display in a terminal. */
  static String printable(String text) {
    var line = text.replaceAll("\\p{Cc}", "?");
    return line.length() > 200 ? line.substring(0, 200) + "..." : line;
  }
}
