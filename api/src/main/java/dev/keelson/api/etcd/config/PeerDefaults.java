package dev.keelson.api.etcd.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes TLS the default for peer connections when the embedding program supplies peer certificates. A URL may then be
 * just an address such as 10.0.0.1:2380, which means https.
 */
final class PeerDefaults {
  private static final String CLUSTER = "initial-cluster";
  private static final List<String> URLS = List.of("listen-peer-urls", "initial-advertise-peer-urls");

  private PeerDefaults() {}

  /** If one of the URLs is set, all of them must be set, as with etcd, because they depend on each other. */
  static Map<String, String> add(Map<String, String> defaults, Map<String, String> given) {
    var all = new HashMap<>(defaults);
    if (given.containsKey(CLUSTER) || URLS.stream().anyMatch(given::containsKey)) {
      URLS.forEach(all::remove);
    }
    all.putAll(given);
    URLS.forEach(name -> all.computeIfPresent(name, (_, urls) -> secure(urls)));
    all.computeIfPresent(CLUSTER, (_, members) -> secureMembers(members));
    return all;
  }

  private static String secure(String urls) {
    return items(urls).map(PeerDefaults::withScheme).collect(Collectors.joining(","));
  }

  private static String secureMembers(String members) {
    return items(members).map(pair -> {
      int equals = pair.indexOf('=') + 1;
      return equals == 0 ? pair : pair.substring(0, equals) + withScheme(pair.substring(equals));
    }).collect(Collectors.joining(","));
  }

  private static String withScheme(String url) {
    return url.isEmpty() || url.contains("://") ? url : "https://" + url;
  }

  private static Stream<String> items(String list) {
    return Stream.of(list.split(",")).map(String::strip).filter(item -> !item.isEmpty());
  }
}
