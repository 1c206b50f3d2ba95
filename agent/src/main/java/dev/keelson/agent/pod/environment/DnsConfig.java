package dev.keelson.agent.pod.environment;

import java.util.List;
import java.util.stream.Stream;

/** The content of {@code resolv.conf}, with options such as {@code ndots:5}. */
public record DnsConfig(List<String> servers, List<String> searches, List<String> options) {
  static final DnsConfig NONE = new DnsConfig(List.of(), List.of(), List.of());

  public DnsConfig {
    servers = List.copyOf(servers);
    searches = List.copyOf(searches);
    options = List.copyOf(options);
  }

  /** Reads the text of a {@code resolv.conf} as a resolver does: the last search line counts. */
  static DnsConfig parse(String text) {
    var config = NONE;
    for (var line : text.lines().toList()) {
      var words = List.of(line.strip().split("\\s+"));
      var rest = words.stream().skip(1).takeWhile(word -> !word.startsWith("#") && !word.startsWith(";")).toList();
      config = switch (words.getFirst()) {
        case "nameserver" -> new DnsConfig(
            joined(config.servers, rest.stream().limit(1).toList()), config.searches, config.options);
        case "search", "domain" -> new DnsConfig(config.servers, domains(rest), config.options);
        case "options" -> new DnsConfig(config.servers, config.searches, joined(config.options, rest));
        default -> config;
      };
    }
    return config;
  }

  /** Drops the root domain: systemd-resolved writes "search .", with which older musl resolves nothing. */
  private static List<String> domains(List<String> words) {
    return words.stream().map(word -> word.endsWith(".") ? word.substring(0, word.length() - 1) : word)
        .filter(domain -> !domain.isEmpty()).toList();
  }

  private static List<String> joined(List<String> first, List<String> more) {
    return Stream.concat(first.stream(), more.stream()).toList();
  }
}
