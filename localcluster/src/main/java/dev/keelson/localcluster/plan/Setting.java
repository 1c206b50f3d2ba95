package dev.keelson.localcluster.plan;

import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.value.OptionalComponent;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A setting that a local cluster remembers. Most are flags of {@code keelson up}. */
public enum Setting {
  NODES("3", "", matches("[13]"), "1 or 3"),
  NETWORK("", "KEELSON_NETWORK", Setting::isNetwork, "the first two numbers of an IPv4 network, such as 172.29"),
  PORT_BASE("", "KEELSON_PORT_BASE", Setting::isPortBase, "a port from 1024 to 65500, such as 12000"),
  REGISTRIES("all", "KEELSON_REGISTRIES", Setting::isRegistries, "all, none or HOST:PORT"),
  OCI_RUNTIME("", "KEELSON_OCI_RUNTIME", matches("[^,\\s]+(,[^,\\s]+,[^,\\s]+)?"),
      "one OCI runtime or three, such as runc or crun,runc,crun"),
  PROXY_MODE("nftables", "", matches("nftables|iptables"), "nftables or iptables"),
  CLASSIC_NAMES("false", "", matches("true|false"), "true or false"),
  POD_NETWORK("auto", "", mode -> ClusterNetwork.Mode.parse(mode).isPresent(), ClusterNetwork.Mode.CHOICES),
  DISABLE_NETWORK_POLICY("false", "", matches("true|false"), "true or false"),
  DISABLE_KUBE_PROXY("false", "", matches("true|false"), "true or false"),
  DISABLE("", "", parts -> Stream.of(parts.split(",", -1)).allMatch(part -> OptionalComponent.parse(part).isPresent()),
      OptionalComponent.CHOICES + ", separated by commas"),
  /**
   * The default is that of clusters that were created without this setting; {@link SettingsMerger} sets it for new
   * ones.
   */
  FAILOVER("kubernetes", "", matches("fast|kubernetes"), "fast or kubernetes"),
  /** Its default is like that of {@link #FAILOVER}. */
  REBALANCE("false", "", matches("true|false"), "true or false"),
  /** Its default is like that of {@link #FAILOVER}. */
  LIST_REMOVED_VERSIONS("true", "", matches("true|false"), "true or false"),
  EGRESS("false", "", matches("true|false"), "true or false"),
  DNS("", "", Setting::isAddressList, "IPv4 addresses other than loopback, separated by commas"),
  HOLLOW("0", "", matches("0|[1-9]\\d{0,5}"), "a number of nodes, such as 100"),
  /** False for bare members, which run outside any node. Derived from {@link #HOLLOW}. */
  CONTAINERS("true", "", matches("true|false"), "true or false"),
  /** The kubeconfig that gets the context; empty for kubectl's default file. */
  KUBECONFIG("", "", matches("none|/.*"), "a file"),
  /** The storage of a docker-registry that replaces the built-in registry, and accepts pushes. */
  REGISTRY_STORAGE("", "", matches("/.*"), "a directory");

  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";

  private final String defaultValue;
  private final String variable;
  @SuppressWarnings("ImmutableEnumChecker") // all of them are stateless
  private final Predicate<String> isValid;
  private final String expected;

  Setting(String defaultValue, String variable, Predicate<String> isValid, String expected) {
    this.defaultValue = defaultValue;
    this.variable = variable;
    this.isValid = isValid;
    this.expected = expected;
  }

  /** The name of its flag, without dashes. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The environment variable that sets it when its flag is not given. */
  public Optional<String> variable() {
    return variable.isEmpty() ? Optional.empty() : Optional.of(variable);
  }

  String defaultValue() {
    return defaultValue;
  }

  /** Describes the valid values if this value is invalid. An empty value stands for the default. */
  public Optional<String> problem(String value) {
    return value.isEmpty() || isValid.test(value) ? Optional.empty() : Optional.of(expected);
  }

  private static Predicate<String> matches(String expression) {
    return value -> Pattern.matches(expression, value);
  }

  private static boolean isNetwork(String value) {
    return value.matches(OCTET + "\\." + OCTET) && isUnicast(value);
  }

  private static boolean isPortBase(String value) {
    return value.matches("[1-9]\\d{3,4}") && Integer.parseInt(value) >= 1024 && Integer.parseInt(value) <= 65_500;
  }

  private static boolean isRegistries(String value) {
    return value.matches("all|none") || (value.matches("[A-Za-z0-9.-]+:[1-9]\\d{0,4}")
        && Integer.parseInt(value.substring(value.indexOf(':') + 1)) <= 65_535);
  }

  private static boolean isAddressList(String value) {
    return Pattern.compile(",").splitAsStream(value + " ").map(String::strip).allMatch(Setting::isRemoteAddress);
  }

  /** Whether it is an IPv4 address that means the same in a node as on the machine. */
  static boolean isRemoteAddress(String value) {
    return value.matches(OCTET + "(\\." + OCTET + "){3}") && isUnicast(value);
  }

  private static boolean isUnicast(String address) {
    int first = Integer.parseInt(address.substring(0, address.indexOf('.')));
    return first > 0 && first != 127 && first < 224;
  }
}
