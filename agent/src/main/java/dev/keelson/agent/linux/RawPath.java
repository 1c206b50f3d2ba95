package dev.keelson.agent.linux;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A path or file name as the kernel has it: bytes in no particular encoding. A {@link Path} holds any bytes
 * too, but loses them when it is converted to or from a string. Its URI keeps them.
 */
public final class RawPath {
  static final RawPath EMPTY = of("");
  static final RawPath PARENT = of("..");

  /** The name by which a directory refers to itself. */
  public static final RawPath SELF = of(".");

  private static final int ASCII_END = 128;

  private final byte[] terminated;

  private RawPath(byte[] terminated) {
    this.terminated = terminated;
  }

  static RawPath of(byte[] bytes, int from, int to) {
    var terminated = new byte[to - from + 1];
    System.arraycopy(bytes, from, terminated, 0, to - from);
    return new RawPath(terminated);
  }

  static RawPath of(String text) {
    var bytes = text.getBytes(StandardCharsets.UTF_8);
    return of(bytes, 0, bytes.length);
  }

  /** Returns the bytes of an absolute or relative path. */
  public static RawPath of(Path path) {
    if (path.toString().chars().allMatch(each -> each < ASCII_END)) {
      return of(path.toString());
    }
    var escaped = Path.of("/").resolve(path).toUri().getRawPath();
    int end = escaped.length() - (escaped.endsWith("/") ? 1 : 0);
    var bytes = new ByteArrayOutputStream();
    int i = path.isAbsolute() ? 0 : 1;
    while (i < end) {
      boolean isEscape = escaped.charAt(i) == '%';
      bytes.write(isEscape ? HexFormat.fromHexDigits(escaped, i + 1, i + 3) : escaped.charAt(i));
      i += isEscape ? 3 : 1;
    }
    return of(bytes.toByteArray(), 0, bytes.size());
  }

  public byte[] bytes() {
    return Arrays.copyOf(terminated, terminated.length - 1);
  }

  /** Returns the zero-terminated bytes for the C library. The caller must not change them. */
  byte[] terminated() {
    return terminated;
  }

  boolean isSelfOrParent() {
    return Arrays.equals(terminated, SELF.terminated) || Arrays.equals(terminated, PARENT.terminated);
  }

  /** Returns a text for messages only: bytes that are not UTF-8 are replaced. */
  @Override
  public String toString() {
    return new String(terminated, 0, terminated.length - 1, StandardCharsets.UTF_8);
  }
}
