package dev.keelson.tidy;

import static java.util.Objects.requireNonNull;

import dev.keelson.dist.Main;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.OptionSpec;

/** The tables of docs/reference/flags.md that come from picocli's model. */
final class CommandFlagsPageTest {
  /** Read from the help text, because picocli's own default can come from the environment. */
  private static final Pattern DEFAULT = Pattern.compile("\\(default: (?!none)(\\S+?)(?:[,;] |\\))");
  private static final String AFTER_FIRST_CLAUSE = "(?s)(\\.$|[.;] | \\(default|, (for example|such as|separated) ).*";

  @Test
  void the_page_lists_the_flags_of_server_and_agent() throws IOException {
    var commands = Main.commandLine().getSubcommands();
    for (var name : List.of("server", "agent")) {
      var rows = requireNonNull(commands.get(name)).getCommandSpec().options().stream()
          .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
          .sorted(Comparator.comparing(OptionSpec::longestName)).map(CommandFlagsPageTest::row).toList();
      new ReferencePage("flags.md").assertRows("keelson " + name, rows);
    }
  }

  private static String row(OptionSpec option) {
    var help = String.join(" ", option.description()).replace("%%", "%");
    var initial = DEFAULT.matcher(help);
    return "| `" + option.longestName() + (initial.find() ? "=" + initial.group(1) : "") + "` | "
        + help.replaceFirst(AFTER_FIRST_CLAUSE, "").replaceAll("[|*<]", "\\\\$0") + ". |";
  }
}
