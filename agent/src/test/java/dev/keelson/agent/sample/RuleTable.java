package dev.keelson.agent.sample;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A file of situations and the rules that they come to. With {@code -Drewrite=true} the rules are written anew; the
 * difference is to be read then.
 *
 * @param cases in the order of the file
 */
public record RuleTable(Path file, List<Case> cases) {
  private static final String LINE = "----";

  /** One of them: lines that say what there is, and the listing. */
  public record Case(String title, List<String> lines, String rules) {
    @Override
    public String toString() {
      return title;
    }
  }

  /** Of the module's test resources. */
  public static RuleTable read(String name) {
    return read(Path.of("src/test/resources/dev/keelson/agent/network").resolve(name));
  }

  private static RuleTable read(Path file) {
    try {
      var cases = new ArrayList<Case>();
      for (var text : Files.readString(file).split("(?m)^# ", -1)) {
        if (!text.isBlank()) {
          var halves = (text + "\n").split("(?m)^" + LINE + "\n", 2);
          var lines = halves[0].strip().lines().toList();
          cases.add(new Case(lines.getFirst(), lines.subList(1, lines.size()), halves[1].strip() + "\n"));
        }
      }
      return new RuleTable(file, cases);
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }

  /** Writes the file anew if that is asked for; to be called before the cases are compared. */
  public RuleTable renewed(Function<Case, String> rules) {
    if (!Boolean.getBoolean("rewrite")) {
      return this;
    }
    try {
      Files.writeString(file, cases.stream().map(each -> "# " + each.title() + "\n"
          + each.lines().stream().map(line -> line + "\n").collect(Collectors.joining()) + LINE + "\n"
          + rules.apply(each).strip() + "\n").collect(Collectors.joining("\n")));
      return read(file);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
