package dev.keelson.setup.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.program.AgentCommand;
import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.orchestrator.program.ServerCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The real commands are parsed, and their flags are recorded instead of run. */
final class ConfigOptionTest {
  private final Map<String, String> flags = new HashMap<>();
  private final List<String> memberFlags = new ArrayList<>();
  private final StringWriter printed = new StringWriter();

  @TempDir
  Path directory;

  private int run(String config, Map<String, String> environment, String... words) throws IOException {
    var arguments = new ArrayList<>(List.of(words));
    arguments.add(1, "--config=" + Files.writeString(directory.resolve("c.yaml"), config));
    var root = new CommandLine(CommandSpec.create().name("keelson")).addSubcommand(new ServerCommand())
        .addSubcommand(new AgentCommand()).setExecutionStrategy(this::record);
    return ConfigOption.addTo(root, environment).setOut(new PrintWriter(printed)).setErr(new PrintWriter(printed))
        .setExecutionExceptionHandler((failure, _, _) -> {
          printed.append(failure.getMessage());
          return 1;
        }).execute(arguments.toArray(String[]::new));
  }

  private int record(ParseResult parsed) {
    if (CommandLine.printHelpIfRequested(parsed)) {
      return 0;
    }
    var command = parsed.subcommand();
    command.matchedOptions().forEach(option -> flags.put(option.longestName(), "" + option.getValue()));
    flags.remove("--config");
    memberFlags.addAll(command.unmatched());
    try {
      Settings.read(memberFlags, Map.of());
    } catch (ConfigException invalid) {
      throw new ExecutionException(command.commandSpec().commandLine(), "failed", invalid);
    }
    return 0;
  }

  @Test
  void flags_replace_values_and_whole_lists() throws IOException {
    assertEquals(0, run("port: 1\nmax-pods: x\nnode-labels: {a: b}\njoin: t@u\nname: m\nclassic-names: on\n", Map.of(),
        "agent", "--max-pods", "7", "--node-labels=c=d"), printed::toString);
    assertEquals(Map.of("--port", "1", "--max-pods", "7", "--node-labels", "{c=d}", "--join", "t@u",
        "--classic-names", "true"), flags);
  }

  @Test
  void the_server_gets_the_flags_of_etcd_that_are_not_given_otherwise() throws IOException {
    assertEquals(0, run("name: a\nscheduler: false\nmax-txn-ops: 5\nlog-level: warn\nenable-v2: no\n",
        Map.of("ETCD_MAX_TXN_OPS", "6"), "server", "-name", "b", "--log-level=info"), printed::toString);
    assertEquals(Map.of("--scheduler", "false"), flags);
    assertEquals(List.of("--enable-v2=false", "-name", "b", "--log-level=info"), memberFlags);
  }

  @Test
  void the_variable_in_which_the_launcher_passes_join_wins() throws IOException {
    assertEquals(0, run("join: t@u\n", Map.of("KEELSON_JOIN", "x@y"), "agent"));
    assertFalse(flags.containsKey("--join"));
  }

  @Test
  void a_bad_value_is_reported_with_its_line() throws IOException {
    assertEquals(1, run("\nmax-pods: x\n", Map.of(), "agent"));
    assertEquals(1, run("\n\nsnapshot-count: x\n", Map.of(), "server"));
    assertTrue(printed.toString().matches(".*c.yaml, line 2: invalid value.*c.yaml, line 3: invalid value.*"),
        printed::toString);
  }

  @Test
  void help_lists_the_option_without_reading_the_file() throws IOException {
    assertEquals(0, run("nonsense", Map.of(), "agent", "--help"));
    assertTrue(printed.toString().contains("--config=FILE"), printed::toString);
  }

  @Test
  void a_generated_configuration_starts_nothing_in_a_directory_that_was_not_prepared() throws IOException {
    for (var program : List.of("server", "agent")) {
      var data = Files.createDirectory(directory.resolve(program));
      var config = program + ":\n  data-dir: " + data + "\n";
      assertEquals(0, run(config, Map.of(), program), printed::toString);
      memberFlags.clear();
      assertEquals(1, run(DataGuard.GENERATED + "\n" + config, Map.of(), program));
      assertTrue(printed.toString().contains(data + ": mount its disk"), printed::toString);
      Files.createFile(data.resolve(DataGuard.FINGERPRINT));
      assertEquals(0, run(DataGuard.GENERATED + "\n" + config, Map.of(), program), printed::toString);
    }
  }

  @Test
  void a_server_that_has_had_a_member_does_not_start_without_it() throws IOException {
    var store = Files.createDirectories(directory.resolve("member/store"));
    Files.createFile(directory.resolve(DataGuard.FINGERPRINT));
    var config = "server:\n  data-dir: " + directory + "\n";
    assertEquals(0, run(config, Map.of(), "server"), printed::toString);
    Files.delete(store);
    assertEquals(1, run(config, Map.of(), "server"));
    assertTrue(printed.toString().contains("was set up before"), printed::toString);
  }

  @Test
  void the_configuration_of_a_node_starts_no_server() throws IOException {
    assertEquals(1, run(DataGuard.GENERATED + "\nnode-name: n\n", Map.of(), "server"));
    assertTrue(printed.toString().contains("as a node only"), printed::toString);
  }

  @Test
  void a_server_that_has_discarded_an_unfinished_join_starts_if_its_disk_is_there() throws IOException {
    var store = Files.createDirectories(directory.resolve("member/store"));
    var fingerprint = Files.createFile(directory.resolve(DataGuard.FINGERPRINT));
    var config = "server:\n  data-dir: " + directory + "\n  join: abcdef.0123456789abcdef." + "a".repeat(32)
        + "@https://127.0.0.1:1\n";
    assertEquals(0, run(config, Map.of(), "server"), printed::toString);
    Files.delete(store);
    assertEquals(0, run(config, Map.of(), "server"), printed::toString);
    Files.delete(fingerprint);
    assertEquals(1, run(config, Map.of(), "server"));
  }
}
