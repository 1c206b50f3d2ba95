package dev.keelson.setup.install;

import static dev.keelson.setup.config.Program.AGENT;
import static dev.keelson.setup.config.Program.SERVER;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.client.join.Protection;
import dev.keelson.orchestrator.value.IpNumber;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.setup.config.DataGuard;
import dev.keelson.setup.config.Key;
import dev.keelson.setup.config.Keys;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.config.Setting;
import dev.keelson.setup.config.Value;
import dev.keelson.setup.machine.MachineLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes the configuration file from the stored one and the command line. It touches no file.
 *
 * <p>In a file that the operator has written, and in drop-ins, no value is replaced, except a token. In a file that
 * init or join have written, a flag replaces the value, and the values that were derived from it follow.
 */
final class ConfigPlan {
  static final String SERVICE_RANGE = "service-cluster-ip-range";

  static final String HEADER = DataGuard.GENERATED + """

      # Keys are the flags of "keelson server" and "keelson agent". A key at the top goes to each program that has it.
      # Files in config.yaml.d/ override this one. After a change: systemctl try-restart keelson-server keelson-agent
      # Names, addresses and data directories must stay as they are. The tokens in this file are secret.
      """;
  private static final String PEER_PORT = "2380";
  private static final String CLIENT_URL = "http://127.0.0.1:2379";
  private static final String DEFAULT_DNS = "10.96.0.10";
  /** As with kubeadm and k3s, DNS has the tenth address of the service range. */
  private static final int DNS_OFFSET = 10;

  private final MachineLayout layout;
  private final Request request;
  private final MachineConfig stored;

  ConfigPlan(MachineLayout layout, Request request, MachineConfig stored) {
    this.layout = layout;
    this.request = request;
    this.stored = stored;
  }

  /** The stored configuration with the flags of the command line. */
  MachineConfig withFlags() {
    var settings = new ArrayList<Setting>();
    request.flags().forEach((name, values) -> {
      if (name.equals(Keys.DATA_DIR)) {
        settings.addAll(dataDirectories(values.getFirst()));
        return;
      }
      // A witness has a name and an address too, and WitnessSettings refuses the agent's other keys.
      var readers = request.role().isServer() ? List.of(SERVER, AGENT) : List.of(AGENT);
      var programs = readers.stream().filter(each -> Keys.find(each, name).isPresent()).toList();
      if (programs.isEmpty()) {
        throw new UserError("--" + name + " applies only to servers: remove it, or add --as=server");
      }
      programs.forEach(program -> flag(program, name, values, false).ifPresent(settings::add));
    });
    return stored.with(HEADER, settings);
  }

  /** The two directories of a server are named like the default ones. */
  private List<Setting> dataDirectories(String directory) {
    return request.role().programs().stream().flatMap(program -> flag(program, Keys.DATA_DIR,
        List.of(directory + (program == AGENT && request.role().isServer() ? "-agent" : "")), true).stream()).toList();
  }

  private Optional<Setting> flag(Program program, String name, List<String> values, boolean inSection) {
    var current = stored.values(program).get(name);
    var written = stored.inMainFile(program, name);
    if (current != null && (current.inDropIn() || (written.isPresent() && !isGenerated()))) {
      if (!(current.inDropIn() ? current.items() : written.orElseThrow().values()).equals(values)) {
        throw new UserError("--" + name + " differs from the value in " + current.place()
            + ": remove the flag, or change that line");
      }
      return Optional.empty();
    }
    var section = written.map(Setting::section).orElse(Optional.of(program).filter(_ -> inSection));
    return Optional.of(new Setting(section, key(program, name), false, values));
  }

  private boolean isGenerated() {
    return stored.text().startsWith(DataGuard.GENERATED);
  }

  /**
   * Adds what the programs need and {@code config} lacks.
   *
   * @param clusterSettings the settings of the cluster that the machine joins
   * @param own the machine's addresses
   */
  MachineConfig complete(MachineConfig config, Identity identity, Map<String, String> clusterSettings,
      List<String> own) {
    var former = Identity.fromConfig(stored).filter(_ -> isGenerated())
        .map(before -> derived(stored, before, Map.of(), peerUrl(before, own))).orElse(List.of());
    var peer = chosen(config, "initial-advertise-peer-urls").or(() -> chosen(config, "listen-peer-urls"))
        .map(urls -> withoutWildcard(urls, identity)).orElse(peerUrl(identity, own));
    var settings = new ArrayList<Setting>();
    for (var setting : derived(config, identity, clusterSettings, peer)) {
      var name = setting.key().name();
      var program = setting.section().orElse(Keys.find(AGENT, name).isPresent() ? AGENT : SERVER);
      if (!config.values(program).containsKey(name) || (!request.flags().containsKey(name)
          && config.inMainFile(program, name).filter(former::contains).isPresent())) {
        settings.add(setting);
      }
    }
    settings.removeIf(setting -> setting.values().equals(List.of(DEFAULT_DNS))
        && setting.key().name().equals("cluster-dns") && config.agent("cluster-dns").isEmpty());
    return config.with(HEADER, settings);
  }

  private List<Setting> derived(MachineConfig config, Identity identity, Map<String, String> clusterSettings,
      String peer) {
    var settings = new ArrayList<Setting>();
    settings.add(topLevel(AGENT, "node-name", identity.name()));
    settings.add(topLevel(AGENT, "node-ip", identity.address()));
    Optional.ofNullable(clusterSettings.get(SERVICE_RANGE)).or(() -> config.server(SERVICE_RANGE))
        .filter(_ -> request.role().isNode())
        .ifPresent(range -> settings.add(topLevel(AGENT, "cluster-dns", dnsAddress(range))));
    settings.add(request.role().isNode() ? inSection(AGENT, Keys.DATA_DIR, layout.agentData().toString())
        : inSection(SERVER, Keys.WITNESS, "true"));
    if (request.role().isServer()) {
      settings.add(topLevel(SERVER, "advertise-address", identity.advertised()));
      settings.add(inSection(SERVER, "name", identity.name()));
      settings.add(inSection(SERVER, Keys.DATA_DIR, layout.serverData().toString()));
      settings.add(inSection(SERVER, "listen-peer-urls", peer));
      settings.add(inSection(SERVER, "initial-advertise-peer-urls", peer));
      settings.add(inSection(SERVER, "listen-client-urls", CLIENT_URL));
      settings.add(inSection(SERVER, "advertise-client-urls",
          withoutWildcard(config.server("listen-client-urls").orElse(CLIENT_URL), identity)));
    }
    return settings;
  }

  /** A peer URL that the user has chosen, as opposed to one that an earlier run has derived. */
  private Optional<String> chosen(MachineConfig config, String name) {
    return config.server(name)
        .filter(_ -> request.flags().containsKey(name) || !isGenerated() || stored.inMainFile(SERVER, name).isEmpty());
  }

  /** Behind NAT, the advertised address cannot be listened on. */
  private static String peerUrl(Identity identity, List<String> own) {
    return Identity.url(
        Identity.isOwn(own, identity.advertised()) ? identity.advertised() : identity.address(), PEER_PORT);
  }

  private static String withoutWildcard(String urls, Identity identity) {
    var address = identity.address();
    return urls.replaceAll("(?<![\\d.])0\\.0\\.0\\.0|\\[::]", address.contains(":") ? "[" + address + "]" : address);
  }

  private static String dnsAddress(String ranges) {
    var range = ranges.replaceFirst(",.*", "").strip();
    var network = IpNumber.of(range.replaceFirst("/.*", "")).network(Integer.parseInt(range.replaceFirst(".*/", "")));
    var address = network.plus(DNS_OFFSET).toString();
    if (!IpSyntax.contains(range, address + "/" + network.bits())) {
      throw new UserError("the service range " + range + " is too small for the cluster DNS address: give a range of at"
          + " least 16 addresses with --" + SERVICE_RANGE);
    }
    return address;
  }

  /** Adds the defaults of new clusters. The server's built-in ones stay, so that an upgrade changes no cluster. */
  static MachineConfig forNewCluster(MachineConfig config) {
    var result = withDefault(config, "failover", "fast");
    if (result.server("failover").equals(Optional.of("fast"))) {
      result = withDefault(result, "rebalance", "true");
    }
    result = withDefault(result, "list-removed-versions", "false");
    return withDefault(result, Protection.FLAG, String.join(",", Protection.texts()));
  }

  private static MachineConfig withDefault(MachineConfig config, String flag, String value) {
    return config.server(flag).isPresent() ? config : config.with(HEADER, List.of(inSection(SERVER, flag, value)));
  }

  /** Sets the ticket that the user gave. It replaces an earlier one, because tokens expire and servers go. */
  MachineConfig withTicket(MachineConfig config, Program program, String ticket) {
    Value current = config.values(program).get(Keys.JOIN);
    if (current != null && current.text().equals(ticket)) {
      return config;
    }
    if (current != null && current.inDropIn()) {
      throw new UserError("another token or server is set in " + current.place()
          + ": change that line, and run \"keelson join\" without an argument");
    }
    var section = config.inMainFile(program, Keys.JOIN).map(Setting::section).orElse(Optional.of(program));
    return config.with(HEADER, List.of(new Setting(section, key(program, Keys.JOIN), false, List.of(ticket))));
  }

  /** Makes the agent of a server join through that server. */
  MachineConfig withOwnServer(MachineConfig config, JoinToken token, Identity identity) {
    var ticket = token.bearer() + "@" + Identity.url(identity.advertised(), Plan.apiPort(config));
    return config.with(HEADER, List.of(inSection(AGENT, Keys.JOIN, ticket)));
  }

  private static Setting topLevel(Program program, String name, String value) {
    var key = key(program, name);
    return new Setting(Optional.empty(), key, false, key.items(List.of(value)));
  }

  private static Setting inSection(Program program, String name, String value) {
    var key = key(program, name);
    return new Setting(Optional.of(program), key, false, key.items(List.of(value)));
  }

  private static Key key(Program program, String name) {
    return Keys.find(program, name).orElseThrow();
  }
}
