package dev.keelson.etcdctl.v2.command;

import dev.keelson.etcdctl.v2.flag.Flag;
import dev.keelson.etcdctl.v2.flag.FlagValues;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Flags before the command, and the environment variables for them. */
public final class GlobalFlags {
  private static final List<String> DEFAULT_ENDPOINTS = List.of("http://127.0.0.1:2379", "http://127.0.0.1:4001");

  /** The flag's names, newest first. The variable of a newer name overrides the flag of an older one. */
  private static final List<String> ENDPOINT_FLAGS = List.of("endpoints", "endpoint", "peers");

  public static final List<Flag> FLAGS = List.of(
      Flag.text("endpoints", "", "comma-separated client URLs (default: 127.0.0.1, ports 2379 and 4001)"),
      Flag.text("endpoint", "", Flag.HIDDEN),
      Flag.text("peers C", "", Flag.HIDDEN),
      Flag.bool("no-sync", "use the endpoints as given, without fetching the member list"),
      Flag.text("output o", "simple", "output format: simple, extended or json"),
      Flag.text("username u", "", "user[:password]; prompts for the password if it is omitted"),
      Flag.duration("timeout", "2s", "time to wait for the response headers of each request"),
      Flag.duration("total-timeout", "5s", "timeout for the whole command, except watches"),
      Flag.text("cert-file", "", "TLS client certificate file"),
      Flag.text("key-file", "", "private key file for --cert-file"),
      Flag.text("ca-file", "", "CA certificate file for verifying servers"),
      Flag.text("discovery-srv D", "", Flag.HIDDEN),
      Flag.bool("insecure-discovery", Flag.HIDDEN),
      Flag.bool("debug", "print each request as a curl command"),
      Flag.bool("version v", "print the version"),
      Flag.bool("help h", "print this help"));

  private final FlagValues flags;
  private final Map<String, String> environment;

  public GlobalFlags(FlagValues flags, Map<String, String> environment) {
    this.flags = flags;
    this.environment = environment;
  }

  public FlagValues flags() {
    return flags;
  }

  /** Returns the flag's value, or else that of its environment variable. */
  String text(String flag) {
    var value = flags.text(flag);
    return value.isEmpty()
        ? environment.getOrDefault("ETCDCTL_" + flag.replace('-', '_').toUpperCase(Locale.ROOT), "")
        : value;
  }

  /** Whether members from SRV records are trusted without a certificate for the domain. */
  boolean isInsecureDiscovery() {
    return flags.bool("insecure-discovery") || !environment.getOrDefault("ETCDCTL_INSECURE_DISCOVERY", "").isEmpty();
  }

  List<String> endpoints() {
    for (var flag : ENDPOINT_FLAGS) {
      var value = text(flag);
      if (!value.isEmpty()) {
        return List.of(value.split(",")).stream().filter(url -> !url.isEmpty()).toList();
      }
    }
    return DEFAULT_ENDPOINTS;
  }
}
