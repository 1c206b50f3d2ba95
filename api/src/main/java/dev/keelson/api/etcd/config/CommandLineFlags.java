package dev.keelson.api.etcd.config;

import dev.keelson.api.etcd.config.Flag.Area;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Parses Go-style flags: {@code --name x}, {@code --name=x}, {@code -name x}. The last value of a flag wins. */
final class CommandLineFlags {
  private static final int HELP_COLUMNS = 110;

  private CommandLineFlags() {}

  /** Avoids Picocli, which supports neither Go's spellings nor its boolean flags, and would delay each start. */
  static GivenFlags parse(List<String> arguments) throws ConfigException {
    Map<String, String> values = new LinkedHashMap<>();
    Iterator<String> rest = arguments.iterator();
    while (rest.hasNext()) {
      String argument = rest.next();
      if (!argument.startsWith("-") || argument.chars().allMatch(c -> c == '-')) {
        throw new ConfigException("'" + argument + "' is not a valid flag. See 'etcd --help'.");
      }
      String body = argument.startsWith("--") ? argument.substring(2) : argument.substring(1);
      int equals = body.indexOf('=');
      Flag flag = flag(equals < 0 ? body : body.substring(0, equals));
      values.put(flag.name(), equals < 0 ? separateValue(flag, rest) : body.substring(equals + 1));
    }
    return new GivenFlags(values, GivenFlags.Source.COMMAND_LINE);
  }

  static String help() {
    var text = new StringWriter();
    new CommandLine(spec()).usage(new PrintWriter(text), Ansi.OFF);
    return text.toString();
  }

  private static String separateValue(Flag flag, Iterator<String> rest) throws ConfigException {
    if (flag.kind() == Flag.Kind.BOOL) {
      return "true";
    }
    if (!rest.hasNext()) {
      throw badCommandLine("flag needs an argument: --" + flag.name());
    }
    return rest.next();
  }

  private static Flag flag(String spelled) throws ConfigException {
    String name = spelled.equals("h") ? "help" : spelled;
    return Flags.named(name)
        .orElseThrow(() -> badCommandLine("flag provided but not defined: --" + name));
  }

  private static ConfigException badCommandLine(String what) {
    return new ConfigException(ConfigException.BAD_COMMAND_LINE, what + ". See 'etcd --help'.");
  }

  private static CommandSpec spec() {
    CommandSpec spec = CommandSpec.create().name("etcd");
    spec.usageMessage()
        .width(HELP_COLUMNS)
        .abbreviateSynopsis(true)
        .sortOptions(false)
        .description(
            "Start an etcd-compatible server. For proxies, see 'etcd gateway --help' and 'etcd grpc-proxy --help'.",
            "Every flag can also be set as an environment variable, such as ETCD_DATA_DIR for --data-dir.",
            "A <list> is comma-separated. A <duration> has a unit, such as 500ms, 10s or 1h30m.");
    int order = 0;
    for (Area area : Area.values()) {
      ArgGroupSpec.Builder group =
          ArgGroupSpec.builder().heading("%n" + area.title() + ":%n").order(order++).validate(false);
      for (Flag flag : Flags.ALL) {
        if (flag.area() == area) {
          group.addArg(option(flag));
        }
      }
      spec.addArgGroup(group.build());
    }
    return spec;
  }

  private static OptionSpec option(Flag flag) {
    return OptionSpec.builder("--" + flag.name())
        .arity("1")
        .paramLabel(flag.kind() == Flag.Kind.BOOL ? "<bool>" : flag.kind().label())
        .description(description(flag).replace("%", "%%"))
        .build();
  }

  private static String description(Flag flag) {
    String text = flag.initial().isEmpty() ? flag.help() : flag.help() + " Default: " + flag.initial();
    return switch (flag.meaning()) {
      case HERE -> text;
      case NONE -> text + " (accepted for compatibility; has no effect)";
      case NOT_BUILT -> text + " (not supported; the server refuses to start if it is set)";
    };
  }
}
