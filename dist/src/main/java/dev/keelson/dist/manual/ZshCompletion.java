package dev.keelson.dist.manual;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Locale;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders a completion function that zsh loads from its fpath; picocli's own script is for bash. */
final class ZshCompletion {
  private ZshCompletion() {}

  static String of(CommandSpec program) {
    return "#compdef " + program.name() + "\n\n" + functions(program) + function(program) + " \"$@\"\n";
  }

  private static String function(CommandSpec command) {
    return "__" + command.qualifiedName("_");
  }

  private static String functions(CommandSpec command) {
    var subcommands = Manual.subcommands(command);
    var specs = new ArrayList<String>();
    for (var option : Manual.options(command)) {
      for (var name : option.names()) {
        specs.add(spec(option, name));
      }
    }
    var dispatch = "";
    if (subcommands.isEmpty()) {
      command.positionalParameters().stream().filter(parameter -> !parameter.hidden())
          .forEach(parameter -> specs.add((parameter.isMultiValue() ? "*" : "") + value(parameter)));
    } else {
      specs.add("1:command:->command");
      specs.add("*::argument:->argument");
      dispatch = """
            case $state in
              command)
                local -a choices=(%s)
                _describe command choices
                ;;
              argument) (( $+functions[%2$s_$words[1]] )) && %2$s_$words[1] ;;
            esac
          """.formatted(subcommands.stream().map(each -> quote(each.name() + ":" + Manual.summary(each)))
              .collect(joining("\n        ")), function(command));
    }
    return function(command) + "() {\n  local context state state_descr line\n  local -A opt_args\n  _arguments -S"
        + specs.stream().map(spec -> " \\\n    " + quote(spec)).collect(joining()) + " && return\n" + dispatch + "}\n\n"
        + subcommands.stream().map(ZshCompletion::functions).collect(joining());
  }

  private static String spec(OptionSpec option, String name) {
    boolean hasValue = option.arity().min() > 0;
    return (option.isMultiValue() ? "*" : "") + name + (hasValue ? name.startsWith("--") ? "=" : "+" : "")
        + "[" + escape(Manual.summary(option)) + "]" + (hasValue ? value(option) : "");
  }

  private static String value(ArgSpec argument) {
    var candidates = argument.completionCandidates();
    return ":" + escape(argument.paramLabel().toLowerCase(Locale.ROOT)) + ":"
        + (candidates == null ? "_files" : "(" + escape(String.join(" ", candidates)) + ")");
  }

  private static String escape(String text) {
    return text.replaceAll("[\\[\\]:\\\\]", "\\\\$0");
  }

  private static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
