package dev.keelson.orchestrator.operations.join;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.local.NewMember;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Supplies defaults for the member's name and peer URLs, for a server that joins or has joined.
 *
 * @param arguments the member's flags on the command line
 */
public record JoinDefaults(List<String> arguments, Map<String, String> environment) {
  private static final String LISTEN = "listen-peer-urls";
  private static final String ADVERTISE = "initial-advertise-peer-urls";
  private static final int PEER_PORT = 2380;

  /**
   * Returns the arguments with these defaults; unchanged for a server that does not join and never has.
   *
   * @param plain the settings without these defaults
   * @param joins whether {@code --join} is set
   * @param address the address at which other servers reach this one
   */
  public List<String> withDefaults(Settings plain, boolean joins, String hostName, String address) throws IOException {
    var dataDirectory = plain.member().dataDirectory();
    boolean isNew = joins && !NewMember.exists(dataDirectory);
    var joined = JoinedState.read(dataDirectory).filter(_ -> !isNew);
    if (!isNew && joined.isEmpty()) {
      return arguments;
    }
    var urls = isGiven(ADVERTISE) ? plain.cluster().peerUrls()
        : joined.map(JoinedState::peerUrls).orElseGet(() -> advertised(plain, address));
    var all = new ArrayList<>(arguments);
    add(all, "data-dir", dataDirectory.toString()); // its default depends on the name
    add(all, "name", joined.map(JoinedState::name).orElse(hostName.toLowerCase(Locale.ROOT)));
    add(all, ADVERTISE, String.join(",", urls));
    add(all, LISTEN, urls.stream().map(JoinDefaults::bindable).distinct().collect(Collectors.joining(",")));
    return all;
  }

  private List<String> advertised(Settings plain, String address) {
    if (!isGiven(LISTEN) || plain.member().peerPlaces().isEmpty()) {
      return List.of(url("https", address, PEER_PORT));
    }
    return plain.member().peerPlaces().stream().map(listener -> listener.address().getAddress().isAnyLocalAddress()
        ? url(listener.secure() ? "https" : "http", address, listener.address().getPort()) : listener.url()).toList();
  }

  /** Replaces a host name with 0.0.0.0, because a member can only listen on IP addresses. */
  private static String bindable(String url) {
    var uri = URI.create(url);
    var host = uri.getHost();
    return host == null || host.equals("localhost") || host.startsWith("[") || IpSyntax.parse(host).isPresent()
        ? url : url(uri.getScheme(), "0.0.0.0", uri.getPort());
  }

  private static String url(String scheme, String address, int port) {
    return scheme + "://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
  }

  private void add(List<String> all, String flag, String value) {
    if (!isGiven(flag)) {
      all.add("--" + flag + "=" + value);
    }
  }

  private boolean isGiven(String flag) {
    return arguments.stream().anyMatch(Pattern.compile("--?" + flag + "(=.*)?").asMatchPredicate())
        || !environment.getOrDefault("ETCD_" + flag.toUpperCase(Locale.ROOT).replace('-', '_'), "").isEmpty();
  }
}
