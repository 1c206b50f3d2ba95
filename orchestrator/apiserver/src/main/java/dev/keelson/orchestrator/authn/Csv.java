package dev.keelson.orchestrator.authn;

import dev.keelson.base.TextFile;
import dev.keelson.base.Typography;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Parses comma-separated values (RFC 4180). Unlike Go's encoding/csv, it drops blanks around fields, rows without
 * content, and comment lines.
 */
final class Csv {
  /** A comment line. As in Kubernetes, a token may start with #, so "#a,b,c" is a row and "# a,b,c" is a comment. */
  private static final Pattern COMMENT = Pattern.compile("#+(\\h[^\\n]*|[^,\\n]*,?[^,\\n]*)(\\n|\\z)");
  private static final String UNBALANCED = "extraneous or missing \" in quoted-field";

  private final TextFile file;
  private final String text;
  private int at;
  private int line = 1;

  record Row(int line, List<String> fields) {}

  private Csv(TextFile file) {
    this.file = file;
    this.text = file.text();
  }

  /** Returns all rows. Fails for an unclosed quote, or a quote inside an unquoted field. */
  static List<Row> parse(TextFile file) throws IOException {
    var reader = new Csv(file);
    var rows = new ArrayList<Row>();
    while (reader.at < reader.text.length()) {
      int from = reader.at;
      var fields = reader.skipComment() ? List.<String>of() : reader.fields();
      if (!fields.stream().allMatch(String::isEmpty)) {
        rows.add(new Row(reader.line, fields));
      }
      reader.line += (int) reader.text.substring(from, reader.at).chars().filter(each -> each == '\n').count();
    }
    return rows;
  }

  private boolean skipComment() {
    skipBlanks();
    var comment = COMMENT.matcher(text).region(at, text.length());
    boolean found = comment.lookingAt();
    at = found ? comment.end() : at;
    return found;
  }

  private List<String> fields() throws IOException {
    var fields = new ArrayList<String>();
    do {
      skipBlanks();
      fields.add(isAt('"') ? readQuoted() : readUnquoted());
      skipBlanks();
    } while (skip(','));
    if (at < text.length() && !skip('\n')) {
      throw file.error(line, UNBALANCED + separatorHint(at));
    }
    return fields;
  }

  private String readUnquoted() throws IOException {
    int from = at;
    while (at < text.length() && !isAt(',') && !isAt('\n')) {
      if (isAt('"')) {
        throw file.error(line, "bare \" in non-quoted-field" + separatorHint(at - 1));
      }
      at++;
    }
    var field = Typography.strip(text.substring(from, at));
    if (!field.isEmpty() && Typography.isQuote(field.charAt(0))) {
      throw file.error(line, "a field starts with a quotation mark other than \"");
    }
    return field;
  }

  private String separatorHint(int position) {
    return ";\t".indexOf(text.charAt(position)) < 0 ? "" : "; separate columns with commas, not semicolons or tabs";
  }

  private String readQuoted() throws IOException {
    var field = new StringBuilder();
    at++;
    while (at < text.length()) {
      if (!skip('"')) {
        field.append(text.charAt(at++));
      } else if (skip('"')) {
        field.append('"');
      } else {
        return Typography.strip(field.toString());
      }
    }
    throw file.error(line, UNBALANCED);
  }

  private void skipBlanks() {
    while (at < text.length() && !isAt('\n') && Typography.isBlank(text.charAt(at))) {
      at++;
    }
  }

  private boolean isAt(char wanted) {
    return at < text.length() && text.charAt(at) == wanted;
  }

  private boolean skip(char wanted) {
    boolean matched = isAt(wanted);
    at += matched ? 1 : 0;
    return matched;
  }
}
