package dev.keelson.dist.manual;

import dev.keelson.base.Product;
import dev.keelson.dist.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Writes the man pages and completions below a {@code share} directory. */
public final class Manual {
  private Manual() {}

  /** Arguments: the directory, and the date of the pages. */
  public static void main(String[] args) throws IOException {
    var share = Path.of(args[0]);
    var keelson = Main.commandLine();
    writePages(share.resolve("man/man1"), keelson.getCommandSpec(), new ManPage(Product.version(), args[1]));
    write(share.resolve("zsh/site-functions/_keelson"), ZshCompletion.of(keelson.getCommandSpec()));
    // The file is sourced, never executed.
    write(share.resolve("bash-completion/completions/keelson"),
        AutoComplete.bash("keelson", keelson).replaceFirst("^#!.*\n", ""));
  }

  private static void writePages(Path directory, CommandSpec command, ManPage page) throws IOException {
    write(directory.resolve(command.qualifiedName("-") + ".1"), page.of(command));
    for (var subcommand : subcommands(command)) {
      writePages(directory, subcommand, page);
    }
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** Returns the visible subcommands, without duplicates for aliases. */
  static List<CommandSpec> subcommands(CommandSpec command) {
    return command.subcommands().values().stream().map(CommandLine::getCommandSpec)
        .filter(subcommand -> !subcommand.usageMessage().hidden()).distinct().toList();
  }

  static List<OptionSpec> options(CommandSpec command) {
    return command.options().stream().filter(option -> !option.hidden()).toList();
  }

  /** The first sentence of the description, without its full stop. */
  static String summary(CommandSpec command) {
    return firstSentence(plain(command.usageMessage().description()));
  }

  static String summary(ArgSpec argument) {
    return firstSentence(plain(argument.description()));
  }

  private static String firstSentence(String text) {
    return text.strip().replace('\n', ' ').split("\\.(\\s|$)", 2)[0];
  }

  /** Help texts are format strings, and may have picocli's markup. */
  static String plain(String[] lines) {
    return CommandLine.Help.Ansi.OFF.string(String.join("\n", lines).replace("%n", "\n").replace("%%", "%"));
  }
}
