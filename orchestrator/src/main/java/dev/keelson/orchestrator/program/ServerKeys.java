package dev.keelson.orchestrator.program;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.cluster.ClusterFormat;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.base.Causes;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.event.EventSource;
import dev.keelson.orchestrator.client.event.EventWriter;
import dev.keelson.orchestrator.operations.certs.ExpiryWarnings;
import dev.keelson.orchestrator.operations.certs.RotationRoutes;
import dev.keelson.orchestrator.operations.certs.ServerCertificates;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.local.StoreMembers;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import picocli.CommandLine.Model.CommandSpec;

/** Adds key rotation and certificate expiry warnings to a {@code keelson server}. */
record ServerKeys(CommandSpec command, Settings settings, Path certDir) {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

  void addTo(ApiServer server, String url, ServerStart.Started started, Closer closer) {
    var client = server.client(User.SERVER);
    var certificates = new ServerCertificates(certDir, this::file);
    new RotationRoutes(certificates, started.handover(), () -> olderMember(started), () -> reports(started.member()))
        .addTo(server, started.member().reports(), client, url, SystemTime.CLOCK);
    var name = settings.member().name();
    var events = closer.add(EventWriter.start(client, SystemTime.CLOCK)).recorder(new EventSource("keelson", name));
    closer.add(new ExpiryWarnings(name, certificates, events, SystemTime.CLOCK).start(Workers.SYSTEM));
  }

  private static Optional<String> olderMember(ServerStart.Started started) {
    try {
      return started.member().format().require(ClusterFormat.THIRD).join();
    } catch (CompletionException failed) {
      throw Refusals.unavailable(Causes.describeConnectionError(failed));
    }
  }

  /** Queries the other members in parallel, so that members that are down cost only one timeout. */
  private static Map<String, ObjectNode> reports(RunningMember member) {
    var reports = new ConcurrentSkipListMap<String, ObjectNode>();
    new StoreMembers(member.members()).list().stream().filter(other -> other.id() != member.members().selfId())
        .map(other -> CompletableFuture.runAsync(() -> {
          try {
            reports.put(other.name(), member.reports().fetchReport(other, RESPONSE_TIMEOUT));
          } catch (IOException down) {
            // A member that is down is left out.
          }
        }, work -> Threads.start("member-report", work))).toList().forEach(CompletableFuture::join);
    return reports;
  }

  private Optional<Path> file(String flag) {
    var text = switch (flag) {
      case "cert-file" -> settings.client().tls().own().certificate();
      case "trusted-ca-file" -> settings.client().tls().clients().authorities();
      case "peer-cert-file" -> settings.member().peerTls().own().certificate();
      case "peer-trusted-ca-file" -> settings.member().peerTls().clients().authorities();
      default -> command.findOption("--" + flag).getValue() instanceof Path path ? path.toString() : "";
    };
    return text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text));
  }
}
