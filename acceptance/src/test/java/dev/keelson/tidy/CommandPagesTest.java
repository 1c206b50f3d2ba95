package dev.keelson.tidy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.base.time.SystemTime;
import dev.keelson.dist.Main;
import dev.keelson.etcdctl.terminal.Output;
import dev.keelson.etcdctl.terminal.Terminal;
import dev.keelson.etcdctl.v2.V2Program;
import dev.keelson.etcdctl.v3.V3Program;
import dev.keelson.etcdutl.Etcdutl;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntBiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The reference pages that have the help of every command. */
final class CommandPagesTest {
  private static final int COLUMNS = 120;

  @Test
  void one_page_has_the_help_of_every_command_of_keelson() throws IOException {
    new ReferencePage("commands.md").assertSections(sections(Main.commandLine().setUsageHelpWidth(COLUMNS)));
  }

  @Test
  void one_page_has_the_help_of_every_command_of_the_store() throws IOException {
    var etcdctl = new StoreTool("etcdctl", V3Program::run);
    new ReferencePage("store-commands.md").assertSections(etcdctl.sections(List.of())
        + section(2, "etcdctl options", etcdctl.output(List.of("options")))
        + new StoreTool("etcdutl", Etcdutl::run).sections(List.of())
        + new StoreTool("ETCDCTL_API=2 etcdctl", V2Program::run).sections(List.of()));
  }

  private static String sections(CommandLine command) {
    var name = command.getCommandSpec().qualifiedName(" ");
    return section(name.split(" ", -1).length <= 2 ? 2 : 3, name, command.getUsageMessage(CommandLine.Help.Ansi.OFF))
        + command.getSubcommands().values().stream().distinct()
            .filter(subcommand -> !subcommand.getCommandSpec().usageMessage().hidden())
            .map(CommandPagesTest::sections).collect(joining());
  }

  private static String section(int level, String title, String help) {
    return "\n" + "#".repeat(level) + " " + title + "\n\n```text\n"
        + help.strip().lines().map(String::stripTrailing).collect(joining("\n")) + "\n```\n";
  }

  /** A program that is not built on picocli. Its commands are found as a user finds them, in the help. */
  private record StoreTool(String name, ToIntBiFunction<List<String>, Terminal> program) {
    private static final Pattern HAS_COMMANDS = Pattern.compile("(?m)^(Usage:.* COMMAND|COMMANDS:)$");

    String sections(List<String> path) {
      var help = output(append(path, "--help"));
      var own = section(path.isEmpty() ? 2 : 3, (name + " " + String.join(" ", path)).strip(), help);
      if (!HAS_COMMANDS.matcher(help).find()) {
        return own;
      }
      // etcdutl lists a subcommand with its whole path.
      var listed = Pattern.compile("(?m)^ {2,3}(?:" + String.join(" ", path) + " )?([a-z][a-z0-9-]*) ");
      return own + listed.matcher(help.replaceAll("(?m)^(NAME|USAGE|EXAMPLE):\n.*", "")).results()
          .map(found -> found.group(1)).distinct().map(word -> sections(append(path, word))).collect(joining());
    }

    String output(List<String> arguments) {
      var out = new ByteArrayOutputStream();
      var terminal = new Terminal(InputStream.nullInputStream(), new Output(out),
          new Output(new ByteArrayOutputStream()), Map.of(), SystemTime.CLOCK);
      assertEquals(0, program.applyAsInt(arguments, terminal), name + " " + arguments);
      terminal.flush();
      return out.toString(UTF_8);
    }

    private static List<String> append(List<String> words, String last) {
      return Stream.concat(words.stream(), Stream.of(last)).toList();
    }
  }
}
