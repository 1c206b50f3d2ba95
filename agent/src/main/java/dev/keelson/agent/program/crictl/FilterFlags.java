package dev.keelson.agent.program.crictl;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags that select pods or containers. */
final class FilterFlags {
  @Option(names = "--id", paramLabel = "ID", description = "Select by ID, or by its first characters.")
  String idPrefix = "";

  @Option(names = "--name", paramLabel = "REGEX", description = "Select by name.")
  Pattern namePattern = Pattern.compile("");

  @Option(names = "--namespace", paramLabel = "REGEX", description = "Select by the pod's namespace.")
  Pattern namespacePattern = Pattern.compile("");

  @Option(names = "--label", paramLabel = "KEY=VALUE", split = ",", description = "Select by label; may be repeated.")
  Map<String, String> wantedLabels = Map.of();

  @Option(names = {"-l", "--latest"}, description = "Show only the newest one, in any state.")
  boolean latest;

  @Option(names = {"-n", "--last"}, paramLabel = "COUNT",
      description = "Show only this many of the newest ones, in any state (default: 0, no limit).")
  int last;

  boolean matches(String id, String name, String namespace, Map<String, String> labels) {
    return id.startsWith(idPrefix) && namePattern.matcher(name).find() && namespacePattern.matcher(namespace).find()
        && labels.entrySet().containsAll(wantedLabels.entrySet());
  }

  boolean isLimited() {
    return latest || last > 0;
  }

  <T> List<T> newestFirst(Stream<T> items, ToLongFunction<T> created) {
    return items.sorted(Comparator.comparingLong(created).reversed())
        .limit(last > 0 ? last : latest ? 1 : Long.MAX_VALUE).toList();
  }
}
