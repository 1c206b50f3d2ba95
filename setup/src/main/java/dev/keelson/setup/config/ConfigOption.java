package dev.keelson.setup.config;

import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.base.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Implements {@code --config} of {@code keelson server} and {@code keelson agent}. The command line is parsed a second
 * time, with the file's settings as further flags. That happens in this process, so no process list shows them.
 */
public final class ConfigOption implements IExecutionStrategy {
  private static final String NAME = "--config";

  private final IExecutionStrategy next;
  private final Map<String, String> environment;

  private ConfigOption(IExecutionStrategy next, Map<String, String> environment) {
    this.next = next;
    this.environment = environment;
  }

  /** Adds the option to the subcommands {@code server} and {@code agent}, and returns {@code root}. */
  public static CommandLine addTo(CommandLine root, Map<String, String> environment) {
    for (var program : Program.values()) {
      var command = root.getSubcommands().get(program.command());
      if (command != null) {
        command.getCommandSpec().addOption(OptionSpec.builder(NAME).paramLabel("FILE").type(Path.class).description(
            "YAML configuration file whose keys are flag names. The drop-ins FILE.d/*.yaml are read after it, and"
                + " command-line flags override both (default: no file is read).").build());
      }
    }
    return root.setExecutionStrategy(new ConfigOption(root.getExecutionStrategy(), environment));
  }

  @Override
  public int execute(ParseResult parsed) {
    var command = parsed.subcommand();
    if (command == null || !command.hasMatchedOption(NAME) || command.isUsageHelpRequested()
        || command.isVersionHelpRequested()) {
      return next.execute(parsed);
    }
    try {
      var program = Program.named(command.commandSpec().name());
      return program.isEmpty() ? next.execute(parsed) : execute(program.get(), parsed, command);
    } catch (UserError mistake) {
      throw new ExecutionException(command.commandSpec().commandLine(), "invalid configuration", mistake);
    }
  }

  private int execute(Program program, ParseResult parsed, ParseResult command) {
    Path file = command.matchedOption(NAME).getValue();
    var config = MachineConfig.read(file);
    var given = given(program, command);
    var values = new LinkedHashMap<>(config.values(program));
    values.values().removeIf(value -> given.contains(value.key().name()) || hasVariable(value.key()));
    MachineConfig.checkRules(values.values());
    if (!given.contains(Keys.DATA_DIR) && Keys.find(program, Keys.DATA_DIR).filter(this::hasVariable).isEmpty()) {
      requireData(program, file, config);
    }
    // Insert them after the command's name. At the end, a flag that lacks its value would consume one.
    var arguments = new ArrayList<>(parsed.expandedArgs());
    arguments.addAll(arguments.indexOf(program.command()) + 1, MachineConfig.flags(values.values()));
    ParseResult completed;
    try {
      completed = parsed.commandSpec().commandLine().parseArgs(arguments.toArray(String[]::new));
    } catch (ParameterException invalid) {
      throw config.locate(program, invalid).map(RuntimeException.class::cast).orElse(invalid);
    }
    try {
      return next.execute(completed);
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof ConfigException invalid
          ? MachineConfig.locate(values, invalid).map(RuntimeException.class::cast).orElse(failed) : failed;
    }
  }

  private static void requireData(Program program, Path file, MachineConfig config) {
    boolean isGenerated = config.text().startsWith(DataGuard.GENERATED);
    var data = config.values(program).get(Keys.DATA_DIR);
    if (data != null) {
      var ticket = config.values(program).get(Keys.JOIN);
      new DataGuard(file, program, Path.of(data.text()))
          .beforeStart(isGenerated, ticket != null && !ticket.text().isBlank());
    } else if (isGenerated && program == Program.SERVER) {
      throw new UserError("this machine was set up as a node only, so a server would create a second cluster: run"
          + " \"systemctl stop keelson-server\", or \"keelson join --as=server\" to make it a server");
    }
  }

  /** The keys that are set on the command line. The server collects etcd's flags as unmatched arguments. */
  private static Set<String> given(Program program, ParseResult command) {
    var names = new HashSet<String>();
    command.matchedOptions().forEach(option -> names.add(option.longestName().replaceFirst("^-+", "")));
    command.unmatched().stream().filter(word -> word.startsWith("-"))
        .flatMap(word -> Keys.find(program, word.replaceFirst("^-+", "").replaceFirst("(?s)=.*", "")).stream())
        .forEach(key -> names.add(key.name()));
    return names;
  }

  /** Variables override the file as flags do. The launcher moves {@code --join} into one. */
  private boolean hasVariable(Key key) {
    var prefix = key.isEtcd() ? "ETCD_" : "KEELSON_";
    return (key.isEtcd() || key.name().equals(Keys.JOIN))
        && !environment.getOrDefault(prefix + key.name().toUpperCase(Locale.ROOT).replace('-', '_'), "").isEmpty();
  }
}
