package dev.keelson.etcdctl.command;

import dev.keelson.base.GoDuration;
import dev.keelson.base.GoQuote;
import dev.keelson.base.GoSyntaxException;
import dev.keelson.etcdctl.go.GoNumber;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Parses flags and arguments as Go's pflag does: a later flag overrides an earlier one, a value may look like a flag,
 * flags and arguments may be mixed, and {@code --} ends the flags.
 */
public final class CommandLineReader {
  private final List<Flag> flags;

  public CommandLineReader(List<Flag> flags) {
    this.flags = List.copyOf(flags);
  }

  public Arguments read(List<String> line) throws UsageException {
    return new Parser(line).read();
  }

  /** The state of parsing one command line. */
  private final class Parser {
    private final List<String> line;
    private final Map<String, List<String>> values = new HashMap<>();
    private final Set<String> given = new HashSet<>();
    private final List<String> words = new ArrayList<>();
    private int at;

    Parser(List<String> line) {
      this.line = line;
    }

    Arguments read() throws UsageException {
      int dashes = Arguments.NO_DASHES;
      while (at < line.size()) {
        var word = line.get(at++);
        if (word.equals("--")) {
          dashes = words.size();
          words.addAll(line.subList(at, line.size()));
          at = line.size();
        } else if (word.startsWith("--")) {
          parseLongFlag(word);
        } else if (word.length() > 1 && word.startsWith("-")) {
          parseShorthands(word.substring(1));
        } else {
          words.add(word);
        }
      }
      for (var flag : flags) {
        if (!given.contains(flag.name())) {
          values.put(flag.name(), flag.kind() == Flag.Kind.TEXTS ? list(flag.initial()) : List.of(flag.initial()));
        }
      }
      return new Arguments(values, given, List.copyOf(words), dashes);
    }

    private void parseLongFlag(String word) throws UsageException {
      int mark = word.indexOf('=');
      var name = word.substring(2, mark < 0 ? word.length() : mark);
      if (name.isEmpty() || name.startsWith("-")) {
        throw new UsageException("bad flag syntax: " + word);
      }
      for (var flag : flags) {
        if (flag.name().equals(name)) {
          set(flag, mark < 0 ? value(flag, word) : word.substring(mark + 1));
          return;
        }
      }
      throw new UsageException("unknown flag: --" + name);
    }

    /** Parses combined shorthand flags. The first one that needs a value takes the remaining letters. */
    private void parseShorthands(String shorthands) throws UsageException {
      var flag = flag(shorthands);
      if (shorthands.length() > 2 && shorthands.charAt(1) == '=') {
        set(flag, shorthands.substring(2));
      } else if (flag.takesValue()) {
        set(flag, shorthands.length() > 1 ? shorthands.substring(1)
            : value(flag, "'" + shorthands + "' in -" + shorthands));
      } else {
        set(flag, "true");
        if (shorthands.length() > 1) {
          parseShorthands(shorthands.substring(1));
        }
      }
    }

    private Flag flag(String shorthands) throws UsageException {
      for (var flag : flags) {
        if (flag.letter() == shorthands.charAt(0)) {
          return flag;
        }
      }
      throw new UsageException("unknown shorthand flag: '" + shorthands.charAt(0) + "' in -" + shorthands);
    }

    /** Returns the value of a flag without {@code =}: the next word, or "true" for a boolean flag. */
    private String value(Flag flag, String written) throws UsageException {
      if (!flag.takesValue()) {
        return "true";
      }
      if (at == line.size()) {
        throw new UsageException("flag needs an argument: " + written);
      }
      return line.get(at++);
    }

    private void set(Flag flag, String text) throws UsageException {
      var value = canonical(flag, text);
      if (flag.kind() != Flag.Kind.TEXTS) {
        values.put(flag.name(), List.of(value));
      } else {
        var all = new ArrayList<>(values.getOrDefault(flag.name(), List.of()));
        all.addAll(list(value));
        values.put(flag.name(), List.copyOf(all));
      }
      given.add(flag.name());
    }
  }

  /** Splits the value of a list flag at commas. */
  private static List<String> list(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
  }

  /** Validates a value, and returns it in canonical form. */
  private static String canonical(Flag flag, String text) throws UsageException {
    try {
      return switch (flag.kind()) {
        case TRUTH -> Boolean.toString(GoNumber.parseBool(text));
        case TEXT, TEXTS -> text;
        case NUMBER -> Long.toString(GoNumber.parseInt(text, 0));
        case UNSIGNED -> Long.toUnsignedString(GoNumber.parseUnsigned(text, 0));
        case DURATION -> GoDuration.format(GoDuration.parse(text));
      };
    } catch (GoSyntaxException invalid) {
      throw new UsageException(
          "invalid argument " + GoQuote.quote(text) + " for \"" + flag.title() + "\" flag: " + invalid.text());
    }
  }
}
