package dev.keelson.orchestrator.operations.shared;

import static java.util.Map.entry;
import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The flags that must be equal on all servers. The first join records them in the store. From then on, a server
 * inherits those that it is not given, and refuses other values. The starting thread sets the flags; request threads
 * read them afterwards.
 */
public final class SharedSettings {
  private static final Logger LOG = LoggerFactory.getLogger(SharedSettings.class);

  /** For a flag that names a file, the path is shared, so a server that lacks the file does not start. */
  private static final List<Group> GROUPS = List.of(
      new Group(List.of("oidc-issuer-url", "authentication-config"), List.of("oidc-client-id", "oidc-ca-file",
          "oidc-username-claim", "oidc-username-prefix", "oidc-groups-claim", "oidc-groups-prefix",
          "oidc-signing-algs", "oidc-required-claim", "console-oidc-client-secret-file", "console-oidc-scopes")),
      new Group(List.of("authentication-token-webhook-config-file"),
          List.of("authentication-token-webhook-version", "authentication-token-webhook-cache-ttl")),
      new Group(List.of("authorization-mode", "authorization-config"), List.of("authorization-webhook-config-file",
          "authorization-webhook-version", "authorization-webhook-cache-authorized-ttl",
          "authorization-webhook-cache-unauthorized-ttl")));

  private static final List<String> NAMES = Stream.concat(GROUPS.stream().flatMap(Group::names), Stream.of(
      "service-cluster-ip-range", "service-node-port-range",
      "cluster-cidr", "allocate-node-cidrs", "load-balancer-pool", "service-account-issuer",
      "enable-admission-plugins", "disable-admission-plugins", "runtime-config", "api-virtual-address",
      "pod-network", "disable-network-policy", "disable-kube-proxy", "disable",
      "history-retention", "history-max-bytes", "history-include", "console", "emulated-version",
      "disable-force-detach-on-timeout", "failover", "rebalance", "list-removed-versions", "protections",
      "fencing-namespaces")).toList();

  /** The values assumed if the record was written by a version without these flags. */
  private static final Map<String, String> UNRECORDED = Map.ofEntries(
      entry("pod-network", "auto"), entry("disable-network-policy", "false"), entry("disable-kube-proxy", "false"),
      entry("history-retention", "24h"), entry("history-max-bytes", "64Mi"), entry("history-include", ""),
      entry("console", "true"), entry("emulated-version", ""), entry("disable-force-detach-on-timeout", "false"),
      entry("disable", ""), entry("failover", "kubernetes"), entry("rebalance", "false"),
      entry("list-removed-versions", "true"), entry("protections", ""), entry("fencing-namespaces", ""));

  /** Lists whose order has no meaning. */
  private static final Set<String> UNORDERED =
      Set.of("enable-admission-plugins", "disable-admission-plugins", "history-include", "disable", "protections",
          "fencing-namespaces");

  private final CommandSpec command;

  /** Flags that are replaced together when a leading one is given, so that none is left over from the old method. */
  private record Group(List<String> leading, List<String> others) {
    Stream<String> names() {
      return Stream.concat(leading.stream(), others.stream());
    }
  }

  /** @param flags values by name without dashes */
  record Recorded(Map<String, String> flags) {
    Recorded {
      flags = new TreeMap<>(flags);
      UNRECORDED.forEach(flags::putIfAbsent);
      for (var group : GROUPS) {
        for (var name : group.leading) {
          if (!name.equals("authorization-mode")) {
            flags.putIfAbsent(name, "");
          }
        }
      }
    }
  }

  /** @param command has parsed its arguments; this class changes the values of its options */
  public SharedSettings(CommandSpec command) {
    this.command = command;
  }

  /** Returns the shared flags that the operator has set. */
  public Map<String, String> given() {
    var parsed = command.commandLine().getParseResult();
    return values(NAMES.stream().filter(name -> parsed.hasMatchedOption(option(name))));
  }

  /** Returns the cluster's values, or this server's if none are recorded. */
  public Map<String, String> current(ObjectStore store) {
    return record(store).read().map(Recorded::flags).orElseGet(() -> values(NAMES.stream()));
  }

  /** Records this server's values, unless the cluster has some. */
  public void share(ObjectStore store) {
    var _ = record(store).update(recorded -> recorded.orElseGet(() -> new Recorded(values(NAMES.stream()))));
  }

  /**
   * Sets this server's flags to the cluster's, if it has any.
   *
   * @param replaces whether given values become the cluster's
   * @throws UserError if a given value differs and {@code replaces} is false
   */
  public void inherit(ObjectStore store, boolean replaces) {
    var recorded = record(store).read();
    if (recorded.isEmpty()) {
      return;
    }
    var cluster = recorded.get().flags();
    var wanted = replaces ? givenWithGroups() : given();
    var conflict = conflict(wanted, cluster);
    if (conflict.isPresent()) {
      if (!replaces) {
        throw new UserError(conflict.get() + ", or add --replace-cluster-settings to change it for the whole cluster");
      }
      cluster = record(store).update(latest -> with(latest.orElseGet(recorded::get), wanted)).flags();
      LOG.warn("Changed the cluster's settings; remove --replace-cluster-settings, and restart the other servers");
    }
    cluster.forEach(this::set);
  }

  /** Sets one flag to the cluster's value, for a witness, which has no use for the others. */
  public void inherit(ObjectStore store, String name) {
    record(store).read().ifPresent(recorded -> set(name, recorded.flags().getOrDefault(name, "")));
  }

  /** Describes the first given value that is not the cluster's, with the remedy. */
  public static Optional<String> conflict(Map<String, String> given, Map<String, String> cluster) {
    return given.keySet().stream().sorted()
        .filter(name -> cluster.containsKey(name) && !cluster.get(name).equals(given.get(name))).findFirst()
        .map(name -> "--" + name + "=" + given.get(name) + " differs from the cluster's value \"" + cluster.get(name)
            + "\": remove the flag to inherit that value");
  }

  /** The files that decide who has access or what is audited, and hold no credentials of this server, by flag. */
  public Map<String, Path> accessFiles() {
    return Stream.of("authentication-config", "authorization-config", "oidc-ca-file", "token-auth-file",
            "authorization-policy-file", "audit-policy-file").filter(name -> !value(name).isEmpty())
        .collect(Collectors.toMap(name -> name, name -> Path.of(value(name))));
  }

  private Map<String, String> givenWithGroups() {
    var given = given().keySet();
    return values(Stream.concat(given.stream(), GROUPS.stream()
        .filter(group -> group.leading.stream().anyMatch(given::contains)).flatMap(Group::names)).distinct());
  }

  private static Recorded with(Recorded recorded, Map<String, String> values) {
    var flags = new TreeMap<>(recorded.flags());
    flags.putAll(values);
    return new Recorded(flags);
  }

  private static StoredRecord<Recorded> record(ObjectStore store) {
    return new StoredRecord<>(store, "settings", Recorded.class);
  }

  private Map<String, String> values(Stream<String> names) {
    return new TreeMap<>(names.collect(Collectors.toMap(name -> name, this::value)));
  }

  private String value(String name) {
    Object value = option(name).getValue();
    if (value instanceof List<?> list) {
      var items = list.stream().map(String::valueOf);
      return (UNORDERED.contains(name) ? items.sorted() : items).collect(Collectors.joining(","));
    }
    if (value instanceof Path file && !file.toString().isEmpty()) {
      return file.toAbsolutePath().normalize().toString();
    }
    return value == null ? "" : value.toString();
  }

  /** Ignores flags that only a newer version shares. */
  private void set(String name, String value) {
    if (!NAMES.contains(name) || value.equals(value(name))) {
      return;
    }
    var option = option(name);
    if (option.isMultiValue()) {
      option.setValue(value.isEmpty() ? List.of() : List.of(value.split(",")));
    } else if (option.type() == boolean.class) {
      option.setValue(Boolean.parseBoolean(value));
    } else if (option.type() == Path.class) {
      missingFile(name, value).ifPresent(problem -> {
        throw new UserError(problem);
      });
      option.setValue(Path.of(value));
    } else {
      option.setValue(value);
    }
    LOG.info("Using the cluster's --{}={}", name, value);
  }

  /** Describes a file that the cluster's flag names and this machine lacks, with the remedy. */
  public static Optional<String> missingFile(String name, String path) {
    return path.isEmpty() || Files.exists(Path.of(path)) ? Optional.empty() : Optional.of("the cluster's servers use --"
        + name + "=" + path + ", which this machine lacks: copy the file from another server to that path, or change"
        + " the flag with --replace-cluster-settings");
  }

  private OptionSpec option(String name) {
    return requireNonNull(command.findOption("--" + name), name);
  }
}
