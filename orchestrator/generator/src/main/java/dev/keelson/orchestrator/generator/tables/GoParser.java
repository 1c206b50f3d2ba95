package dev.keelson.orchestrator.generator.tables;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the declarations of one Go file. It relies on gofmt's layout, and fails on a type that it cannot read. Only the
 * main thread uses it.
 */
final class GoParser {
  private static final String TYPE = "(?:\\*|\\[]|map\\[[\\w.]+])*(?:interface\\{}|[\\w.]+)";
  private static final String COMMENT = "\\s*(?://.*)?";
  private static final Pattern DECLARATION =
      Pattern.compile("type (\\w+) (struct ?\\{}?|(?:= )?" + TYPE + ")" + COMMENT);
  private static final Pattern NOT_DATA = Pattern.compile("type \\w+ (interface \\{|func\\().*");
  private static final Pattern FIELD = Pattern.compile("\\s+(\\w+ +|)(" + TYPE + ")( +`[^`]*`|)" + COMMENT);
  private static final Pattern CONSTANT = Pattern.compile("(?:const)?\\s+(\\w+) +([\\w.]*) *= (.*?)(?: +//.*)?");
  private static final Pattern CONVERSION = Pattern.compile("(\\w+)\\((.*)\\)");
  private static final Pattern MARKER = Pattern.compile("\\s*//\\s*\\+(.*)");

  private final Iterator<Line> lines;
  private final GoPackage target;

  /** A line of code, with the markers since the previous one. */
  private record Code(Line line, List<String> markers) {}

  GoParser(List<Line> lines, GoPackage target) {
    this.lines = lines.iterator();
    this.target = target;
  }

  void parse() {
    for (var code = next(false); code.isPresent(); code = next(false)) {
      var line = code.get().line;
      if (line.text().startsWith("type ") && !NOT_DATA.matcher(line.text()).matches()) {
        type(code.get());
      } else if (line.text().startsWith("const (")) {
        block(line, ")").forEach(each -> constant(each.line));
      } else if (line.text().startsWith("const ")) {
        constant(line);
      }
    }
  }

  private void type(Code code) {
    var declaration = match(DECLARATION, code.line, "type declaration");
    var name = declaration.group(1);
    var definition = declaration.group(2);
    var body = definition.endsWith("{") ? block(code.line, "}") : List.<Code>of();
    var fields = body.stream().map(GoParser::field).filter(field -> !field.name().matches("[a-z_].*")).toList();
    var type =
        new GoType(code.line, name, definition.replaceFirst("^struct\\b.*", GoType.STRUCT), code.markers, fields);
    if (target.types().putIfAbsent(name, type) != null) {
      throw code.line.error("type " + name + " is declared twice");
    }
  }

  private static GoField field(Code code) {
    var field = match(FIELD, code.line, "field");
    return new GoField(code.line, field.group(1).strip(), field.group(2), field.group(3), code.markers);
  }

  private void constant(Line line) {
    var constant = CONSTANT.matcher(line.text());
    if (constant.matches()) {
      var conversion = CONVERSION.matcher(constant.group(3));
      target.constants().put(constant.group(1), conversion.matches()
          ? new GoPackage.Constant(line, conversion.group(1), conversion.group(2))
          : new GoPackage.Constant(line, constant.group(2), constant.group(3)));
    }
  }

  private List<Code> block(Line start, String end) {
    var block = new ArrayList<Code>();
    while (true) {
      var code = next(true).orElseThrow(() -> start.error("the file ends before the closing " + end));
      if (code.line.text().startsWith(end)) {
        return block;
      }
      block.add(code);
    }
  }

  private Optional<Code> next(boolean insideBlock) {
    var markers = new ArrayList<String>();
    while (lines.hasNext()) {
      var line = lines.next();
      var text = line.text().strip();
      var marker = MARKER.matcher(text);
      if (marker.matches()) {
        markers.add(marker.group(1));
      } else if (text.startsWith("/*")) {
        skipComment(line);
      } else if (text.isEmpty()) {
        // The markers of a type may stand apart from it. Those of a field may not: they belong to a removed field.
        if (insideBlock) {
          markers.clear();
        }
      } else if (!text.startsWith("//")) {
        return Optional.of(new Code(line, markers));
      }
    }
    return Optional.empty();
  }

  private void skipComment(Line start) {
    for (var line = start; !line.text().contains("*/"); line = lines.next()) {
      if (!lines.hasNext()) {
        throw start.error("the file ends before the closing */");
      }
    }
  }

  private static Matcher match(Pattern pattern, Line line, String what) {
    var matcher = pattern.matcher(line.text());
    if (!matcher.matches()) {
      throw line.error("cannot parse this " + what + ": " + line.text().strip());
    }
    return matcher;
  }
}
