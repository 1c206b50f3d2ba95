package dev.keelson.dist.manual;

import static java.util.stream.Collectors.joining;

import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders a command as roff. Picocli's own generator writes AsciiDoc, which would add Asciidoctor to the build. */
record ManPage(String version, String date) {
  String of(CommandSpec command) {
    var name = command.qualifiedName("-");
    var commands = Manual.subcommands(command);
    var parameters = command.positionalParameters().stream().filter(parameter -> !parameter.hidden()).toList();
    var operands = parameters.stream()
        .map(parameter -> parameter.arity().min() == 0 ? "[" + parameter.paramLabel() + "]" : parameter.paramLabel())
        .collect(joining(" "));
    var footer = Manual.plain(command.usageMessage().footer()).strip();
    return ".TH %s 1 %s \"Keelson %s\" \"Keelson Manual\"\n.ad l\n.nh\n"
        .formatted(name.toUpperCase(Locale.ROOT), date, version)
        + section("NAME", name + " \\- " + escape(Manual.summary(command)))
        + section("SYNOPSIS", ".B " + command.qualifiedName(" ") + "\n"
            + escape("[OPTIONS] " + (commands.isEmpty() ? operands : "COMMAND")))
        + section("DESCRIPTION", escape(Manual.plain(command.usageMessage().description())))
        + section("COMMANDS", commands.stream().map(each -> item(each.name(), Manual.summary(each) + "."))
            .collect(joining()))
        + section("ARGUMENTS", parameters.stream()
            .map(each -> item(each.paramLabel(), Manual.plain(each.description()))).collect(joining()))
        + section("OPTIONS", Manual.options(command).stream()
            .map(each -> item(label(each), Manual.plain(each.description()))).collect(joining()))
        + section("NOTES", footer.isEmpty() ? "" : ".nf\n" + escape(footer) + "\n.fi")
        + section("SEE ALSO", Stream.concat(Stream.ofNullable(command.parent()), commands.stream())
            .map(other -> ".BR " + other.qualifiedName("-") + " (1)").collect(joining(",\n")));
  }

  private static String label(OptionSpec option) {
    var names = String.join(", ", option.names());
    if (option.arity().max() == 0) {
      return names;
    }
    return names + (option.arity().min() == 0 ? "[=" + option.paramLabel() + "]" : "=" + option.paramLabel());
  }

  private static String section(String title, String body) {
    return body.isBlank() ? "" : ".SH " + title + "\n" + body.strip() + "\n";
  }

  private static String item(String label, String text) {
    return ".TP\n\\fB" + escape(label) + "\\fR\n" + escape(text).strip() + "\n";
  }

  /** Flags must keep their ASCII hyphens, and a line that starts with a dot or a quote would be a roff request. */
  private static String escape(String text) {
    return text.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq").replaceAll("(?m)^\\.", "\\\\&.");
  }
}
