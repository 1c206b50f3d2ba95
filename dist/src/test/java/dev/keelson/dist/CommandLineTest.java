package dev.keelson.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.Product;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CommandLineTest {
  private record Result(int exit, String out, String err) {}

  private static Result run(String... words) {
    var out = new StringWriter();
    var err = new StringWriter();
    int exit = Main.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(words);
    return new Result(exit, out.toString(), err.toString());
  }

  private static void assertMistake(String sentence, String... words) {
    assertEquals(new Result(2, "", sentence + "\n"), run(words));
  }

  @Test
  void help_and_version_are_also_commands() {
    assertEquals(run("--help"), run("help"));
    assertEquals(new Result(2, "", run("help").out()), run());
    assertEquals(run("--version"), run("version"));
    assertTrue(run("version").out().startsWith("keelson "));
    for (var name : Main.commandLine().getSubcommands().keySet()) {
      assertEquals(run(name, "--help"), run("help", name));
      assertTrue(run("help").out().contains("\n  " + name), name);
    }
  }

  @Test
  void help_has_a_short_synopsis_and_splits_no_path_or_address() {
    assertTrue(run("server", "--help").out().startsWith("Usage: keelson server [OPTIONS]\n"));
    Main.commandLine().getSubcommands().forEach((name, command) -> {
      var help = run(name, "--help").out();
      command.getCommandSpec().options().stream().filter(option -> !option.hidden())
          .flatMap(option -> Stream.of(String.join(" ", option.description()).split("\\s+")))
          .filter(word -> word.matches("[\\w/.:-]+")).forEach(word -> assertTrue(help.contains(word), word + help));
    });
  }

  @Test
  void a_mistake_is_one_line_with_the_near_word() {
    assertMistake("keelson: unknown command 'sever' (did you mean server?); see 'keelson --help'", "sever");
    assertMistake("keelson: unknown command 'stauts' (did you mean status?); see 'keelson --help'", "help", "stauts");
    assertMistake("keelson agent: unknown flag --jion (did you mean --join?); see 'keelson agent --help'",
        "agent", "--jion=secret");
    assertMistake("keelson agent: unknown flag --disable (the servers set it for all nodes); see 'keelson agent"
        + " --help'", "agent", "--disable=dns");
    assertMistake("keelson init: unknown flag --flannel-backend (did you mean --pod-network?); see 'keelson init"
        + " --help'", "init", "--flannel-backend=none");
    assertMistake("keelson reset: unexpected argument 'now'; see 'keelson reset --help'", "reset", "now");
    assertMistake("keelson remove: missing required parameter: 'NAME'; see 'keelson remove --help'", "remove");
    assertMistake("keelson status: --output must be text or json, not 'xml'; see 'keelson status --help'",
        "status", "-o", "xml");
  }

  @Test
  void flags_for_volumes_are_refused_where_they_would_have_no_effect() {
    assertTrue(run("volumes", "restore", "db", "--missing").err().contains("--missing cannot be combined"));
    assertTrue(run("backup", "save", "--data-dir=none", "--no-volumes", "--backup-volumes=all").err()
        .contains("cannot be combined with --no-volumes"));
    assertTrue(run("backup", "save", "--data-dir=none", "--backup-volumes-repository=/mnt").err()
        .contains("no volumes are chosen"));
  }

  @Test
  void the_server_suggests_its_own_flags_and_those_of_etcd() {
    assertMistake("keelson server: flag provided but not defined: --datadir (did you mean --data-dir?); see 'keelson"
        + " server --help'", "server", "--datadir=x");
    assertTrue(run("server", "--secureport=1").err().contains("did you mean --secure-port?"));
  }

  @Test
  void a_missing_kubeconfig_is_one_sentence() {
    assertEquals(new Result(1, "", "keelson status: open /missing: no such file or directory; correct the path\n"),
        run("status", "--kubeconfig=/missing"));
  }

  @Test
  void a_bug_is_not_worded_as_a_mistake() {
    assertEquals(Optional.empty(), Failures.userMessage(new NumberFormatException("x")));
    assertEquals(Optional.empty(), Failures.userMessage(new IllegalStateException("x", new IOException("y"))));
  }

  /** Otherwise the store would take a server's proxy requests for root's own. */
  @Test
  void a_server_has_the_command_line_by_which_it_is_recognized() {
    assertEquals(Product.MAIN_CLASS, Main.class.getName());
    assertTrue(Main.commandLine().getSubcommands().containsKey("server"));
  }
}
