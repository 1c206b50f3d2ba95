package dev.keelson.orchestrator.zpages;

import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The current values of a command's flags, without credentials. */
public final class FlagValues {
  /** Kubernetes' word for a value that is not shown. */
  private static final String HIDDEN = "CLASSIFIED";

  /** Flags whose value is a credential itself, not the name of a file that has one. */
  private static final Pattern SECRET = Pattern.compile("join|(.*-)?(token|secret|password|passphrase)");

  private static final Pattern URL_CREDENTIALS = Pattern.compile("(?<=://)[^/,]*(?=@)");

  private FlagValues() {}

  /** Returns the flags of a Picocli command, by name without dashes. */
  public static SortedMap<String, String> of(Object command) {
    var values = new TreeMap<String, String>();
    for (var option : CommandSpec.forAnnotatedObject(command).options()) {
      if (!option.usageHelp() && !option.versionHelp()) {
        var name = option.longestName().replaceFirst("^-+", "");
        var text = text(option.getValue());
        values.put(name, !text.isEmpty() && SECRET.matcher(name).matches()
            ? HIDDEN : URL_CREDENTIALS.matcher(text).replaceAll(HIDDEN));
      }
    }
    return values;
  }

  private static String text(@Nullable Object value) {
    return switch (value) {
      case null -> "";
      case Collection<?> items -> items.stream().map(FlagValues::text).collect(Collectors.joining(","));
      case Map<?, ?> entries -> text(entries.entrySet());
      default -> value.toString();
    };
  }
}
