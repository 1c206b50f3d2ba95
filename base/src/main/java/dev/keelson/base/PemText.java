package dev.keelson.base;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * Normalizes a PEM file to the strict form of RFC 7468, which every parser reads. Like Go, it skips damaged blocks and
 * other text. It also accepts indentation, blank lines and trailing blanks. Immutable once decoded.
 */
public final class PemText {
  private static final String BEGIN = "-----BEGIN ";
  private static final String END = "-----END ";
  private static final String DASHES = "-----";
  private static final Pattern BOUNDARY = Pattern.compile("-----(?:BEGIN|END) [A-Z0-9 #.]{1,64}-----");

  private final TextFile file;
  private final StringBuilder nonKeyBlocks = new StringBuilder();
  private final StringBuilder all = new StringBuilder();
  private final StringBuilder block = new StringBuilder();
  private String label = "";
  private int blockLine;
  private int problemLine;
  private String problem = "";

  private PemText(TextFile file) {
    this.file = file;
  }

  public static PemText read(Path file) throws IOException {
    return decode(file.toString(), TextFile.bytes(file));
  }

  /** Text around the blocks may have any encoding. */
  public static PemText decode(String name, byte[] bytes) {
    var pem = new PemText(TextFile.decodeLeniently(name, bytes));
    int number = 0;
    for (var line : pem.file.lines()) {
      number++;
      // A variable or a form may have joined the lines, and cat joins files that lack a final line break.
      int from = 0;
      for (var boundary = BOUNDARY.matcher(line); boundary.find(); from = boundary.end()) {
        pem.parseContent(line.substring(from, boundary.start()), number);
        pem.parseBoundary(boundary.group(), number);
      }
      pem.parseContent(line.substring(from), number);
    }
    pem.skipUnfinished();
    return pem;
  }

  private void parseBoundary(String text, int line) {
    if (text.startsWith(BEGIN)) {
      skipUnfinished();
      label = text.substring(BEGIN.length(), text.length() - DASHES.length());
      blockLine = line;
      block.setLength(0);
      if (label.startsWith("ENCRYPTED")) {
        skipEncrypted();
      }
    } else if (text.equals(END + label + DASHES)) {
      String whole;
      try {
        var base64 = Base64.getMimeEncoder(64, new byte[] {'\n'})
            .encodeToString(Base64.getDecoder().decode(block.toString()));
        whole = BEGIN + label + DASHES + "\n" + base64 + "\n" + text + "\n";
      } catch (IllegalArgumentException _) {
        skip(blockLine, "the base64 of this block is incomplete");
        return;
      }
      all.append(whole);
      if (!label.endsWith("KEY") && !label.endsWith("PARAMETERS")) {
        nonKeyBlocks.append(whole);
      }
      label = "";
    }
  }

  private void parseContent(String text, int line) {
    if (!label.isEmpty() && text.contains("Proc-Type") && text.contains("ENCRYPTED")) {
      skipEncrypted();
    }
    if (text.indexOf(':') >= 0) {
      return; // a header
    }
    for (int i = 0; i < text.length() && !label.isEmpty(); i++) {
      char next = text.charAt(i);
      if (next < 0x80 && (Character.isLetterOrDigit(next) || next == '+' || next == '/' || next == '=')) {
        block.append(next);
      } else if (!Typography.isBlank(next)) {
        skip(line, "a character that is not base64");
      }
    }
  }

  private void skipEncrypted() {
    skip(blockLine, "the key is encrypted; decrypt it with: openssl pkey -in FILE");
  }

  private void skipUnfinished() {
    if (!label.isEmpty()) {
      skip(blockLine, "this block has no matching END line");
    }
  }

  private void skip(int line, String cause) {
    if (problem.isEmpty()) {
      problemLine = line;
      problem = cause;
    }
    label = "";
  }

  public String name() {
    return file.name();
  }

  /** All intact blocks. */
  public String blocks() {
    return all.toString();
  }

  /** Returns the blocks other than keys, because certificate parsers fail on a key in the same file. */
  public String blocksWithoutKeys() {
    return nonKeyBlocks.toString();
  }

  /** The error for a file that lacks the block that the caller needs. It adds the reason, if one is visible. */
  public IOException missing(String what) {
    if (file.text().isBlank()) {
      return file.error(0, what + ": the file is empty");
    }
    return file.error(problemLine, problem.isEmpty() ? what : what + ": " + problem);
  }
}
