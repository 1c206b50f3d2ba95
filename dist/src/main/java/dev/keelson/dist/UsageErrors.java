package dev.keelson.dist;

import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.api.etcd.config.MemberFlag;
import dev.keelson.base.Spelling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints a mistake in the command line as one sentence, with the flag or command that was probably meant. */
final class UsageErrors {
  static final int EXIT_CODE = ConfigException.BAD_COMMAND_LINE;
  /** {@code keelson server} passes the words that it does not know to the parser of etcd's flags. */
  private static final String ETCD_HELP = ". See 'etcd --help'.";
  private static final Pattern UNDEFINED = Pattern.compile("flag provided but not defined: (\\S+)");
  /** Server flags that users may mistakenly give to an agent. */
  private static final List<String> SERVER_ONLY_FLAGS =
      List.of("--pod-network", "--disable-network-policy", "--disable-kube-proxy", "--disable");

  private UsageErrors() {}

  static int report(ParameterException mistake, String[] arguments) {
    var command = mistake.getCommandLine();
    var unmatched = mistake instanceof UnmatchedArgumentException known ? known.getUnmatched()
        : command.getUnmatchedArguments();
    // A misspelled flag also makes a required one seem to be missing, and is the better thing to report.
    if (!unmatched.isEmpty() && command.getCommandSpec().unmatchedArgsBindings().isEmpty()) {
      return print(command, unknown(command, unmatched.getFirst()));
    }
    var text = String.valueOf(mistake.getMessage()).replaceFirst("^Error: ", "")
        .replaceAll(" ?\\((\\w+\\.)+\\w+Exception[^)]*\\)|(\\w+\\.)+\\w+Exception: ", "").replace('\n', ' ');
    return print(command, text.matches("[A-Z][a-z].*")
        ? text.substring(0, 1).toLowerCase(Locale.ROOT) + text.substring(1) : text);
  }

  static boolean isUsageError(ConfigException refused) {
    return refused.exitCode() == EXIT_CODE || String.valueOf(refused.getMessage()).endsWith(ETCD_HELP);
  }

  static int report(ConfigException mistake, CommandLine command) {
    var text = String.valueOf(mistake.getMessage()).replace(ETCD_HELP, "");
    var undefined = UNDEFINED.matcher(text);
    if (undefined.matches()) {
      var flags = new ArrayList<>(flags(command));
      MemberFlag.all().forEach(flag -> flags.add("--" + flag.name()));
      text += suggestion(undefined.group(1), flags);
    }
    return print(command, text);
  }

  static String unknown(CommandLine command, String word) {
    if (word.startsWith("-")) {
      var flag = word.replaceFirst("(?s)=.*", ""); // its value may be a secret
      return "unknown flag " + flag + suggestion(flag, flags(command));
    }
    return command.getSubcommands().isEmpty() || !command.getCommandSpec().positionalParameters().isEmpty()
        ? "unexpected argument '" + word + "'"
        : "unknown command '" + word + "'" + suggestion(word, command.getSubcommands().keySet());
  }

  private static List<String> flags(CommandLine command) {
    return command.getCommandSpec().options().stream().filter(option -> !option.hidden())
        .map(option -> option.longestName()).toList();
  }

  private static String suggestion(String word, Collection<String> known) {
    if (word.matches("--?flannel-backend") && known.contains("--pod-network")) { // a k3s flag
      return " (did you mean --pod-network?)";
    }
    if (SERVER_ONLY_FLAGS.contains(word)) {
      return " (the servers set it for all nodes)";
    }
    return Spelling.nearest(word, known).map(meant -> " (did you mean " + meant + "?)").orElse("");
  }

  private static int print(CommandLine command, String text) {
    var name = command.getCommandSpec().qualifiedName();
    command.getErr().println(name + ": " + text.replaceFirst("\\.$", "") + "; see '" + name + " --help'");
    return EXIT_CODE;
  }
}
