package dev.keelson.base.file;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of the mount table.
 *
 * @param root the directory of the file system that is mounted
 * @param target the mount point
 * @param type the file system type, such as {@code tmpfs}
 * @param options the comma-separated options of the file system
 * @param shared whether mounts and unmounts below it propagate to its peers
 * @param device the numbers of the file system's device, such as {@code 8:1}
 */
public record Mount(Path root, Path target, String type, String options, boolean shared, String device) {
  /** The mount table of this process. */
  public static final Path OWN_TABLE = Path.of("/proc/self/mountinfo");

  /** The indexes of the fields in a line of {@code mountinfo} (proc_pid_mountinfo(5)). */
  private static final int DEVICE = 2;

  private static final int ROOT = 3;
  private static final int TARGET = 4;
  private static final int OPTIONAL = 6;

  /** Longer fields are cut off: a pod can make the path of a mounted directory as long as it likes. */
  private static final int FIELD_BYTES_MAX = 64 << 10;

  private static final int BUFFER_BYTES = 8_192;

  /** Blanks, tabs, line feeds and backslashes are written as three octal digits; all other bytes as they are. */
  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3][0-7]{2})");

  private static final Pattern REMOTE = Pattern.compile("nfs4?|cifs|smb3|ceph|lustre|9p|fuse.*");

  public Mount(Path root, Path target, String type, String options) {
    this(root, target, type, options, false, "0:0");
  }

  /** Whether a server or a process provides the files. If that does not respond, any access may block for ever. */
  public boolean isRemote() {
    return REMOTE.matcher(type).matches();
  }

  /** Reads a {@code mountinfo} file. Pods choose some of the names in it, so it need not be text in any encoding. */
  public static List<Mount> readTable(Path mountinfo) throws IOException {
    var mounts = new ArrayList<Mount>();
    var line = new ByteArrayOutputStream();
    var buffer = new byte[BUFFER_BYTES];
    int field = 0;
    try (var in = Files.newInputStream(mountinfo)) {
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        int copied = 0;
        for (int i = 0; i < length; i++) {
          byte next = buffer[i];
          field = next == ' ' || next == '\n' ? 0 : Math.min(field, FIELD_BYTES_MAX) + 1;
          if (next == '\n' || field > FIELD_BYTES_MAX) {
            line.write(buffer, copied, i - copied);
            copied = i + 1;
          }
          if (next == '\n') {
            parse(line.toString(StandardCharsets.ISO_8859_1)).ifPresent(mounts::add);
            line.reset();
          }
        }
        line.write(buffer, copied, length - copied);
      }
    }
    parse(line.toString(StandardCharsets.ISO_8859_1)).ifPresent(mounts::add);
    return mounts;
  }

  /** Parses a line that has one character for each byte; empty if it describes no mount. */
  public static Optional<Mount> parse(String line) {
    var words = List.of(line.split(" "));
    int separator = words.indexOf("-");
    return separator < OPTIONAL || separator + 1 >= words.size() ? Optional.empty() : Optional.of(
        new Mount(path(words.get(ROOT)), path(words.get(TARGET)), words.get(separator + 1), words.getLast(),
            words.get(OPTIONAL).startsWith("shared:"), words.get(DEVICE)));
  }

  private static Path path(String written) {
    if (isPlain(written)) { // a full node has hundreds of mounts, and the code below is many times slower
      return Path.of(written);
    }
    var bytes = ESCAPE.matcher(written)
        .replaceAll(escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 8))))
        .getBytes(StandardCharsets.ISO_8859_1);
    // Only a URI carries arbitrary bytes into a Path.
    var uri = new StringBuilder("file:///");
    for (byte each : bytes) {
      if (each != '/') {
        HexFormat.of().toHexDigits(uri.append('%'), each);
      } else if (uri.charAt(uri.length() - 1) != '/') {
        uri.append('/');
      }
    }
    return Path.of(URI.create(uri.toString()));
  }

  /** Whether this is an absolute path in ASCII, without escapes. */
  private static boolean isPlain(String written) {
    for (int i = 0; i < written.length(); i++) {
      char next = written.charAt(i);
      if (next < ' ' || next > '~' || next == '\\') {
        return false;
      }
    }
    return written.startsWith("/");
  }
}
