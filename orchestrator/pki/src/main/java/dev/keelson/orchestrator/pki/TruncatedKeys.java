package dev.keelson.orchestrator.pki;

import dev.keelson.base.TextFile;
import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds {@link SharedKeyFiles} that a power cut has left empty or short. */
public final class TruncatedKeys {
  /** The remedy for a damaged shared file, which a server cannot create again. */
  public static final String REMEDY =
      "copy the file from another server, or run \"keelson restore FILE\" with a backup";
  private static final String BEGIN = "-----BEGIN ";
  private static final Pattern END = Pattern.compile("-----END [A-Z0-9 ]+-----");

  private TruncatedKeys() {}

  /** Regenerates a truncated {@code sa.pub}, and throws an error with the remedy for any other truncated PEM file. */
  public static void repair(Path directory) throws IOException {
    try (var _ = SharedKeyFiles.lock(directory)) {
      for (var name : SharedKeyFiles.NAMES) {
        var file = directory.resolve(name);
        if (name.matches(".*\\.(crt|key|pub)") && Files.isReadable(file) && isTruncated(file)) {
          if (!name.equals("sa.pub") || !hasOneTokenKey(directory)) {
            throw new IOException(file + " is empty or cut short: " + REMEDY);
          }
          AtomicFile.writePublic(file, Keys.pem(Keys.readPublic(directory.resolve("sa.key")).getFirst()));
        }
      }
    }
  }

  /** During a rotation, {@code sa.pub} has a second key. */
  private static boolean hasOneTokenKey(Path directory) {
    return Files.exists(directory.resolve("sa.key"))
        && Stream.of("sa-next.key", "sa-previous.pub").noneMatch(name -> Files.exists(directory.resolve(name)));
  }

  private static boolean isTruncated(Path file) throws IOException {
    var text = TextFile.textIfExists(file).trim(); // unlike strip, trim also removes zero bytes
    int last = text.lastIndexOf(BEGIN);
    return last < 0 ? BEGIN.startsWith(text) : !END.matcher(text).find(last);
  }
}
