package dev.keelson.setup.install;

import dev.keelson.gotext.UserError;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.setup.config.Keys;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes the {@link Plan} from the request, the machine and the cluster. It changes nothing. */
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
    var stored = MachineConfig.read(layout);
    var editor = new ConfigPlan(layout, request, stored);
    var config = editor.withFlags();
    role.programs().forEach(config::check);
    var files = MachineFiles.of(layout, config);
    var existing = new ExistingSetup(layout, stored);
    existing.checkRole(role);
    existing.checkDirectories(files);
    new ExistingSetup(layout, config).checkRole(role); // a flag may name another directory that has data

    var ticket = role == Role.FIRST_SERVER ? Optional.<JoinTicket>empty() : Optional.of(ticket(request, config));
    Optional<Cluster.Verified> joined = Optional.empty();
    // A repeated join must work although its token has expired, or its server is gone.
    if (ticket.isPresent() && !(isConfigured(role, ticket.get(), stored) && hasJoined(role, files))) {
      progress.step("Contacting " + String.join(", ", ticket.get().servers()));
      joined = Optional.of(cluster.verify(ticket.get()));
      new ExistingSetup(layout, config).checkCluster(joined.get());
    }

    var identity = Identity.choose(request, stored, host, files.joinedName(), joined.map(Cluster.Verified::server));
    config = editor.complete(
        config, identity, joined.map(Cluster.Verified::settings).orElse(Map.of()), host.addresses());
    if (ticket.isPresent() && takesTicket(role, stored, files)) {
      config = editor.withTicket(config, ticketReader(role), ticket.get().text());
    }
    Optional<JoinToken> serverToken = Optional.empty();
    if (role.isServer()) {
      serverToken = Optional.of(JoinToken.read(files.serverToken()).filter(_ -> ticket.isEmpty())
          .or(() -> ticket.map(JoinTicket::token)).orElseGet(() -> JoinToken.forServers(new SecureRandom())));
      if (ticket.isEmpty() || !hasJoined(role, files) || config.agent(Keys.JOIN).isEmpty()) {
        config = editor.withOwnServer(config,
            serverToken.get().bearer() + "@" + Identity.url(identity.advertised(), Plan.apiPort(config)));
      }
    }
    existing.checkUnchanged(role, config);
    return new Plan(role, identity, stored, config, files, joined, serverToken);
  }

  private static Program ticketReader(Role role) {
    return role.isServer() ? Program.SERVER : Program.AGENT;
  }

  /** A server that has joined never reads its ticket again, and a new one would only restart it. */
  private boolean takesTicket(Role role, MachineConfig stored, MachineFiles files) throws IOException {
    return role == Role.NODE || !files.hasMember() || (stored.server(Keys.JOIN).isPresent() && !hasJoined(role, files));
  }

  private boolean hasJoined(Role role, MachineFiles files) throws IOException {
    return files.nodeCredentials()
        .filter(node -> node.identity().certificate().getNotAfter().toInstant().isAfter(host.now())).isPresent()
        && (role == Role.NODE || (files.hasMember() && Files.exists(files.adminKubeconfig())));
  }

  private static boolean isConfigured(Role role, JoinTicket ticket, MachineConfig config) {
    return configured(role, config).filter(ticket.text()::equals).isPresent();
  }

  private static Optional<String> configured(Role role, MachineConfig config) {
    return role.isServer() ? config.server(Keys.JOIN) : config.agent(Keys.JOIN);
  }

  /** For a node, without the key of a server token: a node that is broken into must not yield the cluster's keys. */
  static JoinTicket ticket(Request request, MachineConfig config) {
    var text = request.ticket().or(() -> configured(request.role(), config)).orElseThrow(() -> new UserError(
        "give the cluster to join as TOKEN@https://SERVER:6443; \"keelson init\" has printed it, and \"keelson token"
            + (request.role().isServer() ? " --as=server" : "") + "\" on a server prints it again"));
    JoinTicket ticket;
    try {
      ticket = JoinTicket.parse(text);
    } catch (IllegalArgumentException malformed) {
      var place = Optional.ofNullable(config.values(ticketReader(request.role())).get(Keys.JOIN))
          .filter(_ -> request.ticket().isEmpty()).map(value -> value.place() + ": ").orElse("");
      throw new UserError(place + malformed.getMessage(), malformed);
    }
    var token = ticket.token();
    if (request.role().isServer() && !token.isForServers()) {
      throw new UserError("this is a node token, which cannot add a server: remove --as=server, or run"
          + " \"keelson token --as=server\" on a server for a server token");
    }
    return request.role().isServer() || request.ticket().isEmpty() ? ticket
        : new JoinTicket(new JoinToken(token.id(), token.secret(), Optional.empty()), List.copyOf(ticket.servers()));
  }
}
