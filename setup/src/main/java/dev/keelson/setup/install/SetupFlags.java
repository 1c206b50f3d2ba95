package dev.keelson.setup.install;

import dev.keelson.base.GoDuration;
import dev.keelson.base.GoQuote;
import dev.keelson.base.UserError;
import dev.keelson.setup.check.Check;
import dev.keelson.setup.config.Key;
import dev.keelson.setup.config.Keys;
import dev.keelson.setup.config.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/**
 * The flags of init and join. Every key of the configuration file is accepted as a flag. Those that most users need are
 * declared here for the help text; {@link #request} reads the values of all from the parse result, not from the fields.
 */
final class SetupFlags {
  static final String FOOTER = "Every other flag of \"keelson server\" and \"keelson agent\" is accepted too, and"
      + " written to /etc/keelson/config.yaml. Settings that are already in that file or in config.yaml.d/ are kept.";
  static final String IGNORE_HELP = "Checks whose errors are treated as warnings: names as printed by \"keelson"
      + " check\", separated by commas, or all.";

  @Option(names = "--node-name", paramLabel = "NAME",
      description = "Name of this node, and of its server (default: the host name).")
  @Nullable String nodeName;

  @Option(names = "--node-ip", paramLabel = "ADDRESS",
      description = "IP address of this machine in the cluster (default: the source address of the route to the"
          + " cluster, or else of the default route, or else the machine's only address).")
  List<String> nodeIps = List.of();

  @Option(names = "--node-external-ip", paramLabel = "ADDRESS",
      description = "Public IP address of this machine or of its router, reported as the node's ExternalIP"
          + " (default: none).")
  List<String> externalIps = List.of();

  @Option(names = "--advertise-address", paramLabel = "ADDRESS",
      description = "IP address at which other machines reach this server (default: --node-ip).")
  @Nullable String advertiseAddress;

  @Option(names = "--tls-san", paramLabel = "NAME",
      description = "Additional host names and addresses for the server's certificate, separated by commas.")
  List<String> names = List.of();

  @Option(names = "--node-labels", paramLabel = "KEY=VALUE", description = "Labels of this node, separated by commas.")
  List<String> labels = List.of();

  @Option(names = "--register-with-taints", paramLabel = "KEY=VALUE:EFFECT",
      description = "Taints that this node is registered with, separated by commas.")
  List<String> taints = List.of();

  @Option(names = "--proxy-mode", paramLabel = "MODE",
      description = "Service proxy backend: nftables or iptables (default: nftables).")
  @Nullable String proxyMode;

  @Option(names = "--data-dir", paramLabel = "DIR",
      description = "Data directory. On a server, the agent uses DIR-agent (default: /var/lib/keelson and"
          + " /var/lib/keelson-agent).")
  @Nullable String data;

  @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "15m",
      description = "How long to wait until the node is Ready (default: ${DEFAULT-VALUE}).")
  String timeout = "";

  @Option(names = {"--ignore-checks", "--ignore-preflight-errors"}, paramLabel = "NAME", split = ",",
      description = IGNORE_HELP)
  List<String> ignored = List.of();

  /** Adds a hidden option for each other key on the command line. Adding hundreds would slow picocli down. */
  static final class GivenKeys implements IParameterPreprocessor {
    @Override
    public boolean preprocess(Stack<String> words, CommandSpec command, @Nullable ArgSpec argument,
        Map<String, Object> info) {
      var given = words.stream().map(word -> word.split("=", 2)[0]).toList();
      for (var program : Program.values()) {
        for (var key : Keys.of(program)) {
          if (given.contains("--" + key.name()) && !key.name().equals(Keys.JOIN)
              && command.findOption("--" + key.name()) == null) {
            command.addOption(option(key));
          }
        }
      }
      return false;
    }

    private static OptionSpec option(Key key) {
      var option = OptionSpec.builder("--" + key.name()).hidden(true);
      return switch (key.form()) {
        case BOOLEAN -> option.type(boolean.class).arity("0..1").fallbackValue("true").build();
        case SINGLE -> option.type(String.class).arity("1").build();
        case JOINED, REPEATED, MAP -> option.type(List.class).auxiliaryTypes(String.class).arity("1").build();
      };
    }
  }

  Request request(CommandSpec command, Action action, Role role, Optional<String> ticket) {
    var limit = GoDuration.tryParse(timeout).filter(Duration::isPositive).orElseThrow(() -> new UserError(
        "invalid value " + GoQuote.quote(timeout) + " for --timeout: give a duration such as 90s or 20m"));
    return new Request(action, role, ticket, keys(command), limit, Check.ignored(ignored));
  }

  /** The values of all flags that are keys of the configuration file. */
  static Map<String, List<String>> keys(CommandSpec command) {
    var flags = new LinkedHashMap<String, List<String>>();
    for (var option : command.commandLine().getParseResult().matchedOptions()) {
      Keys.find(option.longestName().substring(2)).ifPresent(key -> flags.put(key.name(), values(key, option)));
    }
    return flags;
  }

  private static List<String> values(Key key, OptionSpec option) {
    Object value = option.getValue();
    var texts = value instanceof List<?> items ? items.stream().map(String::valueOf).toList() : List.of("" + value);
    if (texts.stream().anyMatch(text -> (key.isPath() && text.isEmpty()) || !text.matches("\\P{Cntrl}*"))) {
      throw new UserError("--" + key.name() + " is empty or has a control character: give a value on one line");
    }
    // The programs run in another directory. --resolv-conf is declared as text, because it may be empty.
    boolean isPath = (key.isPath() && !(key.name().equals("audit-log-path") && texts.contains("-")))
        || (key.name().equals("resolv-conf") && !texts.contains(""));
    return key.items(texts).stream()
        .map(item -> isPath ? Path.of(item).toAbsolutePath().normalize().toString() : item).toList();
  }
}
