package dev.keelson.base;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * A text file that a user has written. Editors and shells save UTF-8, UTF-16 or UTF-32, with or without a byte order
 * mark, and end lines with LF, CRLF or CR; all of these give the same text. Errors name the file, the line and the
 * cause. They never quote the file, which may contain secrets.
 *
 * @param name the path, or another description of the source
 * @param text the content, without byte order marks and with LF line ends
 */
public record TextFile(String name, String text) {
  /** Guards against a wrong path, such as a disk or a snapshot. A file of 100,000 tokens still fits. */
  public static final int BYTES_MAX = 32 << 20;

  private static final String BYTE_ORDER_MARK = "\uFEFF";
  /** Temporarily marks invalid bytes. It is a noncharacter, so no text contains it. */
  private static final char INVALID = '\uFFFF';
  private static final int SAMPLED_BYTES = 512;

  /** Reads a file. Invalid bytes are an error, except in a comment that starts with {@code #}. */
  public static TextFile read(Path file) throws IOException {
    return decode(file.toString(), bytes(file));
  }

  /** Decodes content that is in memory, with the checks of {@link #read}. */
  public static TextFile decode(String name, byte[] bytes) throws IOException {
    var decoded = new TextFile(name, text(bytes));
    var lines = decoded.lines();
    for (int i = 0; i < lines.size(); i++) {
      var line = lines.get(i);
      if (line.indexOf('\0') >= 0) {
        throw decoded.plainError(i + 1, "a NUL character: this is a binary file, or it mixes UTF-8 and UTF-16;"
            + " save it as UTF-8 text");
      }
      if (Typography.beforeComment(line).indexOf(INVALID) >= 0) {
        throw decoded.plainError(i + 1, "invalid " + encoding(bytes).name() + ": the file has another encoding, such as"
            + " Windows-1252, or is damaged; save it as UTF-8");
      }
    }
    return new TextFile(name, decoded.text.replace(INVALID, '\uFFFD'));
  }

  /** Replaces invalid bytes with U+FFFD, for formats whose readers skip what they do not understand. */
  public static TextFile decodeLeniently(String name, byte[] bytes) {
    return new TextFile(name, text(bytes).replace(INVALID, '\uFFFD'));
  }

  /** The text of a system file such as {@code resolv.conf}, decoded leniently; empty if there is no such file. */
  public static String textIfExists(Path file) throws IOException {
    return Files.exists(file) ? decodeLeniently(file.toString(), bytes(file)).text : "";
  }

  /** The content of a file that may be binary, with the same limit and errors. Pipes can be read as well. */
  public static byte[] bytes(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException("read " + file + ": is a directory");
    }
    byte[] bytes;
    try (var in = Files.newInputStream(file)) {
      bytes = in.readNBytes(BYTES_MAX + 1);
    } catch (IOException failed) {
      throw new IOException("open " + file + ": " + reason(failed), failed);
    }
    if (bytes.length > BYTES_MAX) {
      throw new IOException("read " + file + ": larger than " + (BYTES_MAX >> 20) + " MiB; check the path");
    }
    return bytes;
  }

  private static String reason(IOException failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "no such file or directory";
      case AccessDeniedException _ -> "permission denied";
      case FileSystemException other -> String.valueOf(other.getReason()).toLowerCase(Locale.ROOT);
      default -> String.valueOf(failure.getMessage());
    };
  }

  private static String text(byte[] bytes) {
    var decoder = encoding(bytes).newDecoder().onMalformedInput(CodingErrorAction.REPLACE)
        .replaceWith(String.valueOf(INVALID));
    var chars = CharBuffer.allocate(bytes.length + 1);
    decoder.decode(ByteBuffer.wrap(bytes), chars, true);
    var text = chars.flip().toString().replace("\r\n", "\n").replace('\r', '\n');
    if (text.contains(BYTE_ORDER_MARK)) {
      text = text.replaceAll("(?m)^" + BYTE_ORDER_MARK + "+", ""); // concatenated files have one for each part
    }
    // Ctrl-Z ends a file that was written by "copy" on Windows.
    return text.substring(0, text.length() - (text.endsWith("\u001a") ? 1 : 0));
  }

  private static Charset encoding(byte[] bytes) {
    if (startsWith(bytes, 0xff, 0xfe)) {
      return startsWith(bytes, 0xff, 0xfe, 0, 0) ? UTF_32LE : UTF_16LE;
    }
    if (startsWith(bytes, 0xfe, 0xff)) {
      return UTF_16BE;
    }
    if (startsWith(bytes, 0, 0, 0xfe, 0xff)) {
      return UTF_32BE;
    }
    // Without a mark: these formats are mostly ASCII, where one byte of each UTF-16 unit is zero.
    int units = Math.min(bytes.length, SAMPLED_BYTES) / 2;
    int littleEndian = 0;
    for (int i = 0; i < units; i++) {
      littleEndian += (bytes[2 * i + 1] == 0 ? 1 : 0) - (bytes[2 * i] == 0 ? 1 : 0);
    }
    boolean startsWide = units > 0 && (bytes[0] == 0 || bytes[1] == 0);
    if (!startsWide || Math.abs(littleEndian) <= units / 4) {
      return UTF_8;
    }
    return littleEndian > 0 ? UTF_16LE : UTF_16BE;
  }

  private static boolean startsWith(byte[] bytes, int... start) {
    for (int i = 0; i < start.length; i++) {
      if (i >= bytes.length || bytes[i] != (byte) start[i]) {
        return false;
      }
    }
    return true;
  }

  public List<String> lines() {
    return text.lines().toList();
  }

  /** The file and a line, for the start of a message. Lines count from 1; 0 stands for the whole file. */
  public String location(int line) {
    return line > 0 ? name + ", line " + line : name;
  }

  /**
   * Creates a syntax error. Its message also names the nearest invisible or look-alike character, because parsers often
   * report such a character at a later position.
   *
   * @param line 0 if it is not known
   */
  public IOException error(int line, String cause) {
    var lines = lines();
    int nearest = 0;
    for (int i = 1; i <= lines.size() && (nearest == 0 || i <= line); i++) {
      nearest = Typography.problem(lines.get(i - 1)).isPresent() ? i : nearest;
    }
    return nearest == 0 ? plainError(line, cause) : plainError(line > 0 ? line : nearest,
        cause + "; line " + nearest + " has " + Typography.problem(lines.get(nearest - 1)).orElseThrow());
  }

  private IOException plainError(int line, String cause) {
    return new IOException(location(line) + ": " + cause);
  }

  /** The first line that is neither blank nor a comment nor YAML's {@code ---}; 0 if there is none. */
  public int firstLine() {
    var lines = lines();
    for (int i = 0; i < lines.size(); i++) {
      var content = Typography.beforeComment(lines.get(i)).strip();
      if (!content.isEmpty() && !content.equals("---")) {
        return i + 1;
      }
    }
    return 0;
  }

  @Override
  public String toString() {
    return name;
  }
}
