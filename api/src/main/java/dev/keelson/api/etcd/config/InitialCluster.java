package dev.keelson.api.etcd.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The members from {@code --initial-cluster}.
 *
 * @param peerUrls the sorted peer URLs of each member, by name
 * @param given false if the flag is unset and the list has only this member's own name and URLs
 */
public record InitialCluster(Map<String, List<String>> peerUrls, boolean given) {
  public InitialCluster {
    peerUrls = Map.copyOf(peerUrls);
  }

  /** Parses {@code name=url,name=url}. A name may repeat. */
  static InitialCluster read(FlagValues values, String ownName, List<String> ownUrls) throws ConfigException {
    if (!values.isGiven("initial-cluster")) {
      return new InitialCluster(Map.of(ownName, ownUrls), false);
    }
    Map<String, List<String>> byName = new TreeMap<>();
    for (String pair : values.list("initial-cluster")) {
      int equals = pair.indexOf('=');
      if (equals <= 0) {
        throw values.invalidValue("initial-cluster", "expected pairs such as name=http://127.0.0.1:2380, got " + pair);
      }
      String url = pair.substring(equals + 1);
      Urls.parse(values, "initial-cluster", url);
      byName.computeIfAbsent(pair.substring(0, equals), _ -> new ArrayList<>()).add(url);
    }
    byName.replaceAll((_, urls) -> urls.stream().sorted().toList());
    return new InitialCluster(byName, true);
  }
}
