package dev.keelson.setup.install;

import dev.keelson.base.UserError;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.time.Time;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.setup.check.FakeProbe;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.Systemd;
import dev.keelson.setup.machine.Unit;
import dev.keelson.setup.machine.UnitState;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import picocli.CommandLine;

/** A machine under a temporary root. Its units act on the files as the real programs do, and its time is simulated. */
final class FakeMachine extends FakeProbe implements Host, Systemd, Cluster {
  /** Ends a command as SIGKILL would. */
  static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** The flags with which each running unit was started. */
  final Map<Unit, List<String>> running = new EnumMap<>(Unit.class);
  final Set<Unit> enabled = EnumSet.noneOf(Unit.class);
  /** Units that exit after each start, with their log. */
  final Map<Unit, List<String>> failing = new EnumMap<>(Unit.class);
  /** The log of the other units. */
  final SortedMap<Instant, String> journal = new TreeMap<>();
  final List<String> changes = new ArrayList<>();
  FakeCluster cluster;
  boolean hasSystemd = true;
  boolean hasUnits = true;
  boolean becomesReady = true;
  String notReady = "the runtime is down";
  /** The time at which the server has registered its tokens. Until then, the agent exits after each start. */
  Duration tokensRegistered = Duration.ZERO;
  /** By how much the wall clock has been set. */
  Duration clockStep = Duration.ZERO;
  String hostName = "M2";
  List<String> addresses = List.of("10.0.0.2");
  Optional<String> defaultRoute = Optional.of("10.0.0.2");
  Optional<String> clusterRoute = Optional.empty();
  /** The command is killed after so many further changes. */
  int changesUntilKill = Integer.MAX_VALUE;
  Consumer<Unit> whileStopping = _ -> { };

  private final Map<Unit, Duration> startedAt = new EnumMap<>(Unit.class);
  private Duration elapsed = Duration.ZERO;

  FakeMachine(Path root, FakeCluster cluster) throws IOException {
    super(root);
    this.cluster = cluster;
  }

  /** Runs a command line, and returns what it has printed. */
  String run(String... words) throws IOException, InterruptedException {
    var arguments = List.of(words).subList(1, words.length).toArray(String[]::new);
    var printed = new StringWriter();
    if (words[0].equals("check")) {
      int code = CommandLine.populateCommand(new CheckCommand(), arguments)
          .run(new Inspection(layout, this, this, this), Map.of(), new PrintWriter(printed));
      return printed + "exit " + code;
    }
    var installer = new Installer(layout, this, this, this, new PrintWriter(printed));
    switch (words[0]) {
      case "init" -> installer.run(CommandLine.populateCommand(new InitCommand(), arguments).request());
      case "restore" -> CommandLine.populateCommand(new RestoreCommand(), arguments).run(installer);
      case "rejoin" -> installer.rejoin(CommandLine.populateCommand(new RejoinCommand(), arguments).request(Map.of()));
      default -> installer.run(CommandLine.populateCommand(new JoinCommand(), arguments).request(Map.of()));
    }
    return printed.toString();
  }

  MachineConfig config() {
    return MachineConfig.read(layout);
  }

  /** The content of all files, by path. */
  Map<Path, String> files() throws IOException {
    var contents = new TreeMap<Path, String>();
    try (var paths = Files.walk(layout.root())) {
      for (var path : paths.filter(each -> !each.equals(layout.lock().getParent())).toList()) {
        contents.put(path, Files.isDirectory(path) ? "" : Files.readString(path, StandardCharsets.ISO_8859_1));
      }
    }
    return contents;
  }

  private void changed(String what) {
    changes.add(what);
    if (--changesUntilKill == 0) {
      throw new Killed();
    }
  }

  @Override
  public String hostName() {
    return hostName;
  }

  @Override
  public List<String> addresses() {
    return addresses;
  }

  @Override
  public Optional<String> addressTowards(Optional<String> destination) {
    return destination.isPresent() ? clusterRoute : defaultRoute;
  }

  @Override
  public void checkUnused(String virtualAddress, String own) {
    if (running.containsKey(Unit.SERVER) && config().server(Plan.VIRTUAL_ADDRESS).isPresent()) {
      throw new UserError(virtualAddress + " is in use");
    }
  }

  @Override
  public void write(Path file, String text) throws IOException {
    AtomicFile.writeSecret(file, text);
    changed("write " + file.getFileName());
  }

  @Override
  public Instant now() {
    return FakeCluster.START.plus(elapsed).plus(clockStep);
  }

  @Override
  public Duration elapsed() {
    return elapsed;
  }

  @Override
  public Time monotonicClock() {
    return new Time() {
      @Override
      public long monotonicNanos() {
        return elapsed.toNanos();
      }

      @Override
      public void pause(Duration length) {
        advance(length);
      }
    };
  }

  void advance(Duration time) {
    elapsed = elapsed.plus(time);
  }

  @Override
  public boolean isRunning() {
    return hasSystemd;
  }

  @Override
  public UnitState state(Unit unit) {
    if (!hasSystemd) {
      throw new AssertionError("there is no systemd");
    }
    if (running.containsKey(unit) && failing.containsKey(unit)) {
      int restarts = (int) elapsed.minus(startedAt.getOrDefault(unit, elapsed)).dividedBy(Duration.ofSeconds(3));
      return new UnitState(hasUnits, enabled.contains(unit), "activating", "auto-restart", restarts);
    }
    if (unit == Unit.AGENT && running.containsKey(unit) && !tokensRegistered.isZero()) {
      int restarts = (int) Math.min(elapsed.toSeconds(), tokensRegistered.toSeconds()) / 3;
      return new UnitState(hasUnits, enabled.contains(unit), "active", "", restarts);
    }
    return new UnitState(hasUnits, enabled.contains(unit), running.containsKey(unit) ? "active" : "inactive", "", 0);
  }

  @Override
  public void enable(Unit unit) {
    enabled.add(unit);
    changed("enable " + unit);
  }

  @Override
  public void disable(Unit unit) {
    enabled.remove(unit);
    changed("disable " + unit);
  }

  @Override
  public void start(Unit unit) throws IOException {
    var config = config();
    var files = MachineFiles.of(layout, config);
    running.put(unit, config.flags(unit == Unit.SERVER ? Program.SERVER : Program.AGENT));
    startedAt.put(unit, elapsed);
    if (!failing.containsKey(unit) && unit == Unit.SERVER) {
      Files.createDirectories(files.serverData().resolve("member"));
      cluster.writeKubeconfig(files.adminKubeconfig(), "kubernetes-admin");
      JoinToken.read(files.serverToken()).ifPresent(token -> cluster.tokens.put(token.bearer(), Instant.MAX));
      JoinToken.read(files.initialNodeToken()).ifPresent(this::register);
      Files.deleteIfExists(files.initialNodeToken());
    } else if (!failing.containsKey(unit) && !failing.containsKey(Unit.SERVER) && tokensRegistered.isZero()) {
      var name = config.agent("node-name").orElseThrow();
      cluster.writeKubeconfig(files.agentData().resolve("pki/server-0.kubeconfig"), "system:node:" + name);
      cluster.nodes.put(name, List.of(config.agent("node-ip").orElseThrow()));
    }
    changed("start " + unit);
  }

  private void register(JoinToken token) {
    cluster.tokens.put(token.bearer(), now().plus(JoinInstructions.NODE_TOKEN_LIFETIME));
  }

  @Override
  public void stop(Unit unit) {
    whileStopping.accept(unit);
    running.remove(unit);
    changed("stop " + unit);
  }

  @Override
  public List<String> lastLog(Unit unit, Instant since, int lines) {
    return failing.getOrDefault(unit, List.copyOf(journal.tailMap(since).values()));
  }

  boolean accepts(JoinToken token) {
    return cluster.tokens.getOrDefault(token.bearer(), Instant.MIN).isAfter(now());
  }

  @Override
  public Verified verify(JoinTicket ticket) {
    if (!accepts(ticket.token())) {
      throw new UserError("the token has expired or is unknown");
    }
    try {
      return new Verified(ticket.token(), ticket.servers().getFirst(), cluster.authorities(), cluster.settings);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public Optional<KnownNode> node(Verified verified, String name) {
    return Optional.ofNullable(cluster.nodes.get(name))
        .map(addresses -> new KnownNode(cluster.uid(name), addresses, cluster.unclaimed.contains(name)));
  }

  @Override
  public Optional<String> nodeOfToken(Verified verified) {
    return cluster.nodeOfToken;
  }

  @Override
  public boolean servesAsNode(MachineFiles files, Identity node, int port) {
    return cluster.runningAgents.contains(node.address());
  }

  @Override
  public boolean runsMemberElsewhere(MachineFiles files, List<String> own) {
    return files.memberId().filter(cluster.runningMembers::contains).isPresent();
  }

  @Override
  public boolean lacksMember(Verified verified, String id) {
    return !cluster.members.containsKey(id);
  }

  @Override
  public void updatePeerUrls(Verified verified, String id, List<String> peerUrls) {
    cluster.members.replace(id, peerUrls);
    changed("move member");
  }

  @Override
  public Optional<Integer> sizeIfQuorate(MachineFiles files) {
    return Optional.of(cluster.members.size()).filter(_ -> cluster.hasMajority);
  }

  @Override
  public Optional<String> serverAhead(MachineFiles files) {
    return cluster.serverAhead;
  }

  @Override
  public List<String> servers(Verified verified) {
    return cluster.servers;
  }

  private Optional<String> pending(Unit unit) {
    boolean ready = running.containsKey(unit) && !failing.containsKey(unit)
        && elapsed.compareTo(startedAt.getOrDefault(unit, elapsed).plusSeconds(2)) > 0;
    return ready ? Optional.empty() : Optional.of("not yet");
  }

  @Override
  public Optional<String> serverPending(MachineFiles files) {
    return pending(Unit.SERVER);
  }

  @Override
  public Optional<String> witnessPending(MachineFiles files) {
    return pending(Unit.SERVER);
  }

  @Override
  public Optional<String> tokenPending(MachineFiles files, JoinToken token) {
    return elapsed.compareTo(tokensRegistered) >= 0 ? pending(Unit.SERVER) : Optional.of("no token");
  }

  @Override
  public Optional<String> nodePending(MachineFiles files, String name, Instant since) {
    if (elapsed.compareTo(tokensRegistered) < 0) {
      return Optional.of("the node is not registered yet");
    }
    return becomesReady ? pending(Unit.AGENT) : Optional.of(notReady);
  }

  @Override
  public Optional<String> podsPending(MachineFiles files) {
    return pending(Unit.SERVER);
  }

  @Override
  public Optional<Instant> expiry(MachineFiles files, JoinToken token) {
    return Optional.ofNullable(cluster.tokens.get(token.bearer()));
  }

  @Override
  public JoinToken createNodeToken(MachineFiles files, String server) {
    var token = JoinToken.forNodes(new SecureRandom());
    register(token);
    changed("create token");
    return token;
  }
}
