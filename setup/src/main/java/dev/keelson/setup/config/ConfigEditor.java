package dev.keelson.setup.config;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Adds and replaces settings in the text of a file, so that the operator's comments and order are kept. */
final class ConfigEditor {
  private static final int INDENTATION = 2;
  private static final Pattern PLAIN = Pattern.compile("(?!(?i:null)$)[A-Za-z0-9/][A-Za-z0-9/._:@=,\\[\\]<%-]*(?<!:)");

  private ConfigEditor() {}

  /** {@code header} is the comment at the top of a file that was empty. */
  static ConfigFile edit(ConfigFile file, String header, List<Setting> settings) {
    try {
      var edited = file.source().text().isBlank() ? parse(file, header.lines().toList()) : file;
      for (var setting : settings.stream().sorted(Comparator.comparingInt(ConfigEditor::rank)).toList()) {
        edited = put(edited, setting);
      }
      return edited;
    } catch (IOException invalid) {
      throw new UserError(String.valueOf(invalid.getMessage()), invalid);
    }
  }

  /** Top-level keys come first, then the sections. */
  private static int rank(Setting setting) {
    return setting.section().map(program -> program == Program.SERVER ? 1 : 2).orElse(0);
  }

  private static ConfigFile put(ConfigFile file, Setting setting) throws IOException {
    if (file.settings().contains(setting)) {
      return file;
    }
    var wanted = new ArrayList<>(file.settings());
    wanted.removeIf(setting::collidesWith);
    wanted.add(setting);
    return withLines(file, lines(file, setting), wanted);
  }

  static ConfigFile remove(ConfigFile file, Setting setting) {
    var lines = new ArrayList<>(file.source().lines());
    file.entries().stream().filter(entry -> entry.setting().equals(setting)).findFirst()
        .ifPresent(entry -> clear(lines, entry));
    try {
      return withLines(file, lines, file.settings().stream().filter(each -> !each.equals(setting)).toList());
    } catch (IOException invalid) {
      throw new UserError(String.valueOf(invalid.getMessage()), invalid);
    }
  }

  private static void clear(List<String> lines, ConfigFile.Entry entry) {
    lines.subList(entry.line() - 1, Math.clamp(entry.lastLine(), entry.line(), lines.size())).clear();
  }

  /** Returns the file with these lines if they parse to the wanted settings, and otherwise rewrites it. */
  private static ConfigFile withLines(ConfigFile file, List<String> lines, List<Setting> wanted) throws IOException {
    try {
      var edited = parse(file, lines);
      if (new HashSet<>(edited.settings()).equals(new HashSet<>(wanted))) {
        return edited;
      }
    } catch (IOException _) {
      // Falls through to the rewrite.
    }
    // Lines cannot be inserted into JSON, or into YAML with braces or aliases. The settings and the comment lines stay.
    var rewritten = parse(file, file.source().lines().stream().filter(line -> line.startsWith("#")).toList());
    for (var kept : wanted.stream().sorted(Comparator.comparingInt(ConfigEditor::rank)).toList()) {
      rewritten = parse(file, lines(rewritten, kept));
    }
    return rewritten;
  }

  private static List<String> lines(ConfigFile file, Setting setting) {
    var lines = new ArrayList<>(file.source().lines());
    var replaced = file.entries().stream().filter(entry -> entry.setting().collidesWith(setting)).findFirst();
    var lastSibling = file.entries().stream().filter(entry -> entry.setting().section().equals(setting.section()))
        .reduce((_, later) -> later);
    Optional<Integer> heading = setting.section().map(file.sectionLines()::get);
    if (replaced.isPresent()) {
      var entry = replaced.get();
      clear(lines, entry);
      lines.addAll(entry.line() - 1, render(setting, entry.indentation()));
    } else if (lastSibling.isPresent()) {
      lines.addAll(Math.min(lastSibling.get().lastLine(), lines.size()),
          render(setting, lastSibling.get().indentation()));
    } else if (heading.isPresent()) {
      lines.addAll(heading.get(), render(setting, INDENTATION));
    } else {
      setting.section().ifPresent(program -> lines.add(program.command() + ":"));
      lines.addAll(render(setting, setting.section().isPresent() ? INDENTATION : 0));
    }
    return lines;
  }

  private static List<String> render(Setting setting, int indentation) {
    var start = " ".repeat(indentation) + setting.label() + ":";
    if (setting.values().size() <= 1) {
      return List.of(start + " " + setting.values().stream().map(ConfigEditor::quoted).findFirst().orElse("[]"));
    }
    var lines = new ArrayList<>(List.of(start));
    setting.values().forEach(value -> lines.add(" ".repeat(indentation + INDENTATION) + "- " + quoted(value)));
    return lines;
  }

  private static String quoted(String value) {
    return PLAIN.matcher(value).matches() ? value : new TextNode(value).toString();
  }

  private static ConfigFile parse(ConfigFile file, List<String> lines) throws IOException {
    return ConfigParser.parse(new TextFile(file.source().name(), String.join("\n", lines) + "\n"));
  }
}
