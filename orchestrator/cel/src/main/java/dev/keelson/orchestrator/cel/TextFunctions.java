package dev.keelson.orchestrator.cel;

import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.extensions.CelStringExtensions;
import dev.keelson.orchestrator.cel.Functions.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/** Functions for regular expressions (apiserver's cel/library/regex), and some for strings. */
final class TextFunctions {
  /** The library functions replaced here. On dynamically typed values, the list overloads would hide its indexOf. */
  static final Set<CelStringExtensions.Function> REPLACED = Set.of(CelStringExtensions.Function.FORMAT,
      CelStringExtensions.Function.INDEX_OF, CelStringExtensions.Function.LAST_INDEX_OF);

  @SuppressWarnings("rawtypes") // the language knows a value's class, not what is in it
  private static final ValueType<List> LIST = new ValueType<>(ListType.create(SimpleType.DYN), List.class);

  private static final ValueType<String> TEXT = new ValueType<>(SimpleType.STRING, String.class);
  private static final ValueType<Long> INT = new ValueType<>(SimpleType.INT, Long.class);

  private TextFunctions() {}

  static void add(Functions functions) {
    var texts = ListType.create(SimpleType.STRING);
    functions
        .member("find", SimpleType.STRING, TEXT, TEXT,
            (text, pattern) -> findAll(text, pattern, 1).stream().findFirst().orElse(""))
        .member("findAll", texts, TEXT, TEXT, (text, pattern) -> findAll(text, pattern, -1))
        .member("findAll", texts, TEXT, TEXT, INT, TextFunctions::findAll)
        .member("format", SimpleType.STRING, TEXT, LIST, Formatting::format)
        .member("indexOf", SimpleType.INT, TEXT, TEXT, (text, part) -> codePointIndex(text, text.indexOf(part)))
        .member("indexOf", SimpleType.INT, TEXT, TEXT, INT,
            (text, part, offset) -> search(text, part, offset, from -> text.indexOf(part, from)))
        .member("lastIndexOf", SimpleType.INT, TEXT, TEXT, (text, part) -> codePointIndex(text, text.lastIndexOf(part)))
        .member("lastIndexOf", SimpleType.INT, TEXT, TEXT, INT,
            (text, part, offset) -> search(text, part, offset, from -> text.lastIndexOf(part, from)));
  }

  private static long search(String text, String part, long offset, IntUnaryOperator from) {
    if (offset < 0) {
      throw new IllegalArgumentException("index out of range: " + offset);
    }
    if (part.isEmpty()) {
      return offset;
    }
    return offset >= text.codePointCount(0, text.length())
        ? -1 : codePointIndex(text, from.applyAsInt(text.offsetByCodePoints(0, (int) offset)));
  }

  /** Converts a char index to an index in code points, which CEL uses. */
  private static long codePointIndex(String text, int index) {
    return index < 0 ? -1 : text.codePointCount(0, index);
  }

  /**
   * Returns the matches. As in Go, skips empty matches right after another match or inside a character.
   *
   * @param limit negative for all
   */
  private static List<String> findAll(String text, String pattern, long limit) {
    var found = new ArrayList<String>();
    var matcher = Matching.compiled(pattern).matcher(text);
    int end = -1;
    while ((limit < 0 || found.size() < limit) && matcher.find()) {
      boolean inside = matcher.start() < text.length() && Character.isLowSurrogate(text.charAt(matcher.start()));
      if (matcher.end() != end && !inside) {
        found.add(matcher.group());
      }
      end = matcher.end();
    }
    return found;
  }
}
