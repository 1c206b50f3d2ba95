package dev.keelson.setup.install;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.setup.config.Keys;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.install.Replacement.Part;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Computes the {@link Plan} from the request, the machine and the cluster. It changes nothing. */
final class Planner {
  private final MachineLayout layout;
  private final Host host;
  private final Cluster cluster;
  private final Progress progress;

  Planner(MachineLayout layout, Host host, Cluster cluster, Progress progress) {
    this.layout = layout;
    this.host = host;
    this.cluster = cluster;
    this.progress = progress;
  }

  Plan plan(Request request) throws IOException, InterruptedException {
    var role = request.role();
    boolean rejoins = request.action() == Action.REJOIN;
    var onDisk = MachineConfig.read(layout);
    var stored = rejoins ? new AddressChange(onDisk, request, host).apply() : onDisk;
    var editor = new ConfigPlan(layout, request, stored);
    var config = editor.withFlags();
    role.programs().forEach(config::check);
    var files = MachineFiles.of(layout, config);
    var existing = new ExistingSetup(layout, stored);
    existing.checkRole(role, request.action());
    existing.checkDirectories(files);
    new ExistingSetup(layout, config).checkRole(role, request.action()); // a flag may name another directory with data

    var ticket = role == Role.FIRST_SERVER ? Optional.<JoinTicket>empty() : Optional.of(ticket(request, config));
    var joined = ticket.isEmpty() ? Optional.<Cluster.Verified>empty()
        : verifyTicket(request, ticket.get(), stored, files);
    var outdated = joined.isEmpty() ? Set.<Part>of() : outdatedParts(request, joined.get(), config, files);
    boolean joinsAgain = outdated.contains(Part.MEMBER);

    var identity = Identity.choose(request, stored, host, files.joinedName(), joined.map(Cluster.Verified::server));
    config = editor.complete(
        config, identity, joined.map(Cluster.Verified::settings).orElse(Map.of()), host.addresses());
    if (role == Role.FIRST_SERVER && !files.isServer()) {
      config = ConfigPlan.forNewCluster(config);
    }
    if (ticket.isPresent() && (joinsAgain || takesTicket(role, stored, files))) {
      config = editor.withTicket(config, ticketReader(role), ticket.get().text());
    }
    Optional<JoinToken> serverToken = Optional.empty();
    if (role.isServer() && role.isNode()) {
      serverToken = Optional.of(JoinToken.read(files.serverToken()).filter(_ -> ticket.isEmpty())
          .or(() -> ticket.map(JoinTicket::token)).orElseGet(() -> JoinToken.forServers(new SecureRandom())));
      if (ticket.isEmpty() || !outdated.isEmpty() || !hasJoined(role, files) || config.agent(Keys.JOIN).isEmpty()) {
        config = editor.withOwnServer(config, serverToken.get(), identity);
      }
    }
    existing.checkUnchanged(role, config);
    return new Plan(request.action(), role, identity, onDisk, config, files, joined, serverToken,
        Optional.of(Replacement.of(outdated)).filter(_ -> rejoins || !outdated.isEmpty()));
  }

  /** Verifies the ticket; empty for a repeated join, which must work with an expired token or a lost server. */
  private Optional<Cluster.Verified> verifyTicket(Request request, JoinTicket ticket, MachineConfig stored,
      MachineFiles files) throws IOException, InterruptedException {
    boolean isRepeated = isConfigured(request.role(), ticket, stored) && hasJoined(request.role(), files)
        && (request.action() == Action.SET_UP || request.ticket().isEmpty());
    if (!isRepeated) {
      progress.step("Contacting " + String.join(", ", ticket.servers()));
      return Optional.of(cluster.verify(ticket));
    }
    // After a restore, the join line of a server can be the same as before.
    try {
      return request.role().isServer() && files.memberId().isPresent()
          ? Optional.of(cluster.verify(ticket)).filter(verified -> lacksMember(verified, files)) : Optional.empty();
    } catch (UserError unavailable) {
      return Optional.empty();
    }
  }

  private boolean lacksMember(Cluster.Verified joined, MachineFiles files) {
    return files.memberId().filter(id -> cluster.lacksMember(joined, id)).isPresent();
  }

  /** Returns the parts of this machine that the cluster no longer accepts. Refuses a machine of another cluster. */
  private Set<Part> outdatedParts(Request request, Cluster.Verified joined, MachineConfig config, MachineFiles files)
      throws IOException {
    var existing = new ExistingSetup(layout, config);
    boolean isServer = request.role().isServer();
    boolean superseded = isServer && lacksMember(joined, files);
    boolean hasOtherKeys = existing.hasOtherKeys(joined);
    // The Node shows that it is the same cluster if the CA was rotated, or restored to an earlier one.
    if (hasOtherKeys && !((superseded || !files.hasMember()) && hasOwnNode(joined, config, files))) {
      existing.checkCluster(joined);
    }
    if (superseded || (isServer && hasOtherKeys)) {
      // The agent may have reconnected already, and the cluster refuses a second certificate for a Ready node.
      return isNodeAccepted(joined, files) ? EnumSet.complementOf(EnumSet.of(Part.NODE_CREDENTIALS))
          : EnumSet.allOf(Part.class);
    }
    if (!hasOtherKeys && request.action() != Action.REJOIN) {
      return Set.of();
    }
    // Soon after a reboot the Node is still Ready, and the cluster would refuse a second certificate for its name.
    return Set.of(hasOtherKeys || !hasValidCertificate(files) ? Part.NODE_CREDENTIALS : Part.KNOWN_SERVERS);
  }

  /** Whether the node's certificate and CAs fit the cluster, which may have been restored to mid-rotation. */
  private boolean isNodeAccepted(Cluster.Verified joined, MachineFiles files) throws IOException {
    return hasValidCertificate(files) && files.nodeCredentials()
        .filter(node -> node.authorities().containsAll(joined.authorities()) && joined.authorities().stream()
            .anyMatch(authority -> Certificates.isSignedBy(node.identity().certificate(), authority)))
        .isPresent();
  }

  private boolean hasOwnNode(Cluster.Verified joined, MachineConfig config, MachineFiles files) throws IOException {
    var uid = files.nodeUid();
    return uid.isPresent()
        && config.agent("node-name").flatMap(name -> cluster.node(joined, name))
            .map(Cluster.KnownNode::uid).equals(uid);
  }

  private static Program ticketReader(Role role) {
    return role.isServer() ? Program.SERVER : Program.AGENT;
  }

  /** A server that has joined never reads its ticket again, and a new one would only restart it. */
  private boolean takesTicket(Role role, MachineConfig stored, MachineFiles files) throws IOException {
    return role == Role.NODE || !files.hasMember() || (stored.server(Keys.JOIN).isPresent() && !hasJoined(role, files));
  }

  private boolean hasJoined(Role role, MachineFiles files) throws IOException {
    return (!role.isNode() || hasValidCertificate(files))
        && (role == Role.NODE || (files.hasMember() && Files.exists(files.adminKubeconfig())));
  }

  private boolean hasValidCertificate(MachineFiles files) throws IOException {
    var now = host.now();
    return files.nodeCredentials().map(node -> node.identity().certificate())
        .filter(own -> !now.isBefore(own.getNotBefore().toInstant()) && now.isBefore(own.getNotAfter().toInstant()))
        .isPresent();
  }

  private static boolean isConfigured(Role role, JoinTicket ticket, MachineConfig config) {
    return configured(role, config).filter(ticket.text()::equals).isPresent();
  }

  private static Optional<String> configured(Role role, MachineConfig config) {
    return role.isServer() ? config.server(Keys.JOIN) : config.agent(Keys.JOIN);
  }

  /** Parses the ticket. A node drops the key of a server token, so that it cannot reveal the cluster's keys. */
  static JoinTicket ticket(Request request, MachineConfig config) {
    var text = request.ticket().or(() -> configured(request.role(), config)).orElseThrow(() -> new UserError(
        "give the cluster to join as TOKEN@https://SERVER:6443; \"keelson init\" has printed it, and \"keelson token"
            + (request.role().isServer() ? " --as=server" : "") + "\" on a server prints it again"));
    JoinTicket ticket;
    try {
      ticket = JoinTicket.parse(text);
    } catch (IllegalArgumentException malformed) {
      var location = Optional.ofNullable(config.values(ticketReader(request.role())).get(Keys.JOIN))
          .filter(_ -> request.ticket().isEmpty()).map(value -> value.place() + ": ").orElse("");
      throw new UserError(location + malformed.getMessage(), malformed);
    }
    var token = ticket.token();
    if (request.role().isServer() && !token.isForServers()) {
      throw new UserError("this is a node token, which cannot add a server: "
          + (request.action() == Action.SET_UP && request.role().isNode() ? "remove --as=server, or " : "")
          + "run \"keelson token --as=server\" on a server for a server token");
    }
    return request.role().isServer() || request.ticket().isEmpty() ? ticket
        : new JoinTicket(new JoinToken(token.id(), token.secret(), Optional.empty()), List.copyOf(ticket.servers()));
  }
}
