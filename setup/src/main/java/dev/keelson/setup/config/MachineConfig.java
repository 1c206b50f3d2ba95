package dev.keelson.setup.config;

import dev.keelson.agent.program.AgentCommand;
import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.base.Causes;
import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.program.ServerCommand;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * A configuration file with its drop-ins. A later file wins over an earlier one; within a file, a section wins over the
 * top level. Mistakes are thrown as {@link UserError}, with file and line. Immutable, apart from one cached result.
 */
public final class MachineConfig {
  private static final Pattern NAMED_FLAG = Pattern.compile("--([a-z0-9-]+)");

  private final ConfigFile main;
  private final List<ConfigFile> dropIns;
  private final Map<String, Value> server;
  private final Map<String, Value> agent;
  /** The cached result of {@link #member()}, because several checks need it and parsing is slow. */
  private @Nullable Settings member;

  /** @param stored the configuration on disk, if this is an edit of it */
  private MachineConfig(ConfigFile main, List<ConfigFile> dropIns, Optional<MachineConfig> stored) {
    this.main = main;
    this.dropIns = dropIns;
    this.server = merge(Program.SERVER, stored);
    this.agent = merge(Program.AGENT, stored);
  }

  /** The configuration of a machine; it is empty if there is no file. */
  public static MachineConfig read(MachineLayout layout) {
    return read(layout.config(), true);
  }

  public static MachineConfig empty(MachineLayout layout) throws IOException {
    return new MachineConfig(ConfigParser.parse(new TextFile(layout.config().toString(), "")), List.of(),
        Optional.empty());
  }

  /** Reads a file that must exist, and the drop-ins in the directory {@code FILE.d}. */
  public static MachineConfig read(Path file) {
    return read(file, false);
  }

  private static MachineConfig read(Path file, boolean optional) {
    if (Files.notExists(file) && !optional) {
      throw new UserError("the configuration file " + file + " does not exist: check --config, or set up this"
          + " machine with \"keelson init\" or \"keelson join\"");
    }
    try {
      var main = ConfigParser.parse(Files.notExists(file) ? new TextFile(file.toString(), "") : TextFile.read(file));
      var dropIns = new ArrayList<ConfigFile>();
      for (var dropIn : dropIns(Path.of(file + ".d"))) {
        dropIns.add(ConfigParser.parse(TextFile.read(dropIn)));
      }
      return new MachineConfig(main, dropIns, Optional.empty());
    } catch (IOException invalid) {
      boolean denied = invalid.getCause() instanceof AccessDeniedException;
      throw new UserError(invalid.getMessage() + (denied ? "; run the command as root" : ""), invalid);
    }
  }

  private static List<Path> dropIns(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return List.of();
    }
    if (!Files.isDirectory(directory)) {
      throw new IOException(directory + " is not a directory: create the directory, and move the file into it");
    }
    try (var files = Files.list(directory)) {
      return files.filter(file -> file.getFileName().toString().matches("[^.].*\\.ya?ml")).sorted().toList();
    } catch (AccessDeniedException denied) {
      throw new IOException("open " + directory + ": permission denied", denied);
    }
  }

  private Map<String, Value> merge(Program program, Optional<MachineConfig> stored) {
    var values = new LinkedHashMap<String, Value>();
    apply(program, main, false, values);
    dropIns.forEach(file -> apply(program, file, true, values));
    // An edit is checked before it is written, so errors must name the lines that the user can see.
    stored.ifPresent(before -> values.replaceAll((name, value) -> Optional.ofNullable(before.values(program).get(name))
        .filter(earlier -> earlier.items().equals(value.items()))
        .orElse(new Value(value.key(), value.items(), "command line", value.inDropIn()))));
    return Collections.unmodifiableMap(values);
  }

  private static void apply(Program program, ConfigFile file, boolean isDropIn, Map<String, Value> values) {
    var ordered = file.entries().stream().sorted(
        Comparator.comparing((ConfigFile.Entry entry) -> entry.setting().section().isPresent())
            .thenComparing(entry -> entry.setting().appends()));
    for (var entry : ordered.toList()) {
      var setting = entry.setting();
      var key = Keys.find(program, setting.key().name());
      if (key.isEmpty() || setting.section().orElse(program) != program) {
        continue;
      }
      var earlier = setting.appends() ? values.get(key.get().name()) : null;
      var items = new ArrayList<>(earlier == null ? List.of() : earlier.items());
      items.addAll(setting.values());
      boolean replacedByDropIn = setting.appends() ? earlier != null && earlier.inDropIn() : isDropIn;
      values.put(key.get().name(), new Value(key.get(), items, file.source().location(entry.line()), replacedByDropIn));
    }
  }

  /** Returns the program's values by key, in the order in which the keys first appear. */
  public Map<String, Value> values(Program program) {
    return program == Program.SERVER ? server : agent;
  }

  /** The value of a key for the server; the items of a list have commas between them. */
  public Optional<String> server(String key) {
    return Optional.ofNullable(server.get(key)).map(Value::text);
  }

  public boolean isWitness() {
    return server(Keys.WITNESS).filter(Boolean::parseBoolean).isPresent();
  }

  /** Like {@link #server}, for the agent. */
  public Optional<String> agent(String key) {
    return Optional.ofNullable(agent.get(key)).map(Value::text);
  }

  /** The port of the agent's kubelet API. */
  public int agentPort() {
    return Integer.parseInt(agent("port").orElse(AgentCommand.DEFAULT_PORT));
  }

  /** The program's command line. It may contain secrets. */
  public List<String> flags(Program program) {
    return flags(values(program).values());
  }

  static List<String> flags(Collection<Value> values) {
    return values.stream().flatMap(value -> value.key().flags(value.items()).stream()).toList();
  }

  /** The text of the main file. */
  public String text() {
    return main.source().text();
  }

  /** The setting of the main file that gives the program its value for a key, before anything is appended. */
  public Optional<Setting> inMainFile(Program program, String key) {
    return main.settings().stream()
        .filter(setting -> setting.key().name().equals(key) && !setting.appends()
            && setting.section().orElse(program) == program)
        .max(Comparator.comparing(setting -> setting.section().isPresent()));
  }

  /** Returns a copy with settings added to or replaced in the main file. Comments and other lines are kept. */
  public MachineConfig with(String header, List<Setting> settings) {
    return new MachineConfig(ConfigEditor.edit(main, header, settings), dropIns, Optional.of(this));
  }

  /** Returns a copy without a setting of the main file. */
  public MachineConfig without(Setting setting) {
    return new MachineConfig(ConfigEditor.remove(main, setting), dropIns, Optional.of(this));
  }

  /** Parses the texts of a main file and its drop-ins, in that order. */
  public static MachineConfig parse(List<TextFile> files) throws IOException {
    var parsed = new ArrayList<ConfigFile>();
    for (var file : files) {
      parsed.add(ConfigParser.parse(file));
    }
    return new MachineConfig(parsed.getFirst(), parsed.subList(1, parsed.size()), Optional.empty());
  }

  /** Checks the program's values as far as that is possible without starting it. */
  public void check(Program program) {
    checkRules(values(program).values());
    try {
      var parser = program.parser();
      parser.parseArgs(flags(program).toArray(String[]::new));
      if (parser.getCommand() instanceof AgentCommand command) {
        command.validate();
      }
    } catch (IOException | UserError invalid) {
      var message = String.valueOf(invalid.getMessage());
      throw new UserError(valueNamedIn(agent, message).map(value -> value.place() + ": ").orElse("") + message,
          invalid);
    } catch (ParameterException invalid) {
      throw locate(program, invalid).orElseGet(() -> new UserError(main.source() + ": " + invalid.getMessage()));
    }
  }

  /** Checks the server's settings for single sign-on, with their files. Call {@link #check} first. */
  public void checkSingleSignOn() {
    var parser = Program.SERVER.parser();
    parser.parseArgs(flags(Program.SERVER).toArray(String[]::new));
    try {
      parser.<ServerCommand>getCommand().checkSingleSignOn();
    } catch (IOException invalid) {
      throw new UserError(Causes.of(invalid), invalid);
    }
  }

  static void checkRules(Collection<Value> values) {
    for (var value : values) {
      ValueRules.remedy(value.key(), value.items()).ifPresent(remedy -> {
        throw value.invalid(remedy);
      });
    }
  }

  /** The settings of the server's member of the store, as the server will read them. */
  public Settings member() {
    if (member == null) {
      member = parseMember();
    }
    return member;
  }

  private Settings parseMember() {
    var flags = flags(server.values().stream().filter(value -> value.key().isEtcd()).toList());
    try {
      // The server creates these keys. Here it only matters that there are some, so that https:// URLs are valid.
      var peerKeys = Map.of("peer-cert-file", "peer.crt", "peer-key-file", "peer.key");
      return ((Settings.Request.Start) Settings.read(flags, Map.of(), _ -> peerKeys)).settings();
    } catch (ConfigException invalid) {
      throw locate(server, invalid).orElseGet(() -> new UserError(main.source() + ": " + invalid.getMessage()));
    }
  }

  /** Adds file and line to an error, if it is about a value of this configuration. */
  Optional<UserError> locate(Program program, ParameterException invalid) {
    if (!(invalid.getArgSpec() instanceof OptionSpec option)) {
      return Optional.empty();
    }
    var remedy = String.valueOf(invalid.getMessage()).replaceFirst("^Invalid value for option '[^']*'[^:]*: ", "")
        .replaceFirst("^'.*' is not an? (int|long)$", "give a whole number");
    return Optional.ofNullable(values(program).get(option.longestName().substring(2)))
        .map(value -> value.invalid(value.key().isSecret() ? "see --help for its form" : remedy));
  }

  /** Adds file and line to an error, if it names one of these values. */
  static Optional<UserError> locate(Map<String, Value> values, ConfigException invalid) {
    var message = String.valueOf(invalid.getMessage()).replace(". See 'etcd --help'.", "");
    return valueNamedIn(values, message).map(value -> new UserError(value.place() + ": " + message, invalid));
  }

  private static Optional<Value> valueNamedIn(Map<String, Value> values, String message) {
    return NAMED_FLAG.matcher(message).results().map(flag -> flag.group(1)).filter(values::containsKey).findFirst()
        .map(values::get);
  }
}
