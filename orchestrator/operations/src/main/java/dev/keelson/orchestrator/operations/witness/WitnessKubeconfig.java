package dev.keelson.orchestrator.operations.witness;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.base.Causes;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.operations.status.ClusterMember;
import dev.keelson.orchestrator.pki.CertificateSpec;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.PkiLimits;
import dev.keelson.orchestrator.pki.ServingNames;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the administrator's kubeconfig of a witness valid, and pointed at a current server. The worker
 * "witness-kubeconfig" chooses the server, and any thread may call {@link #renew}. The lock guards the file.
 */
public final class WitnessKubeconfig {
  private static final Logger LOG = LoggerFactory.getLogger(WitnessKubeconfig.class);
  /** While the members stay the same, a check only reads their list from memory. */
  private static final Duration PERIOD = Duration.ofSeconds(10);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

  private final RunningMember member;
  private final ApiUrlFile urlFile;
  private final PkiDirectory pki;
  private final Path file;
  private String server;

  public WitnessKubeconfig(RunningMember member, Path dataDirectory, PkiDirectory pki, Path file) {
    this.member = member;
    this.urlFile = new ApiUrlFile(dataDirectory, other -> apiUrl(member, other));
    this.pki = pki;
    this.file = file;
    this.server = "";
  }

  /** Follows the cluster's members until the result is closed. */
  public AutoCloseable start() {
    return Workers.SYSTEM.named("witness-kubeconfig")
        .onFailure(failed -> LOG.warn("Failed to update {}; will retry: {}", file, Causes.of(failed)))
        .repeat(PERIOD, this::refresh)::cancel;
  }

  /** Replaces certificates that are about to expire, or whose CA was rotated. */
  public synchronized void renew() throws IOException {
    if (!server.isEmpty()) {
      write(server);
    }
  }

  private void refresh() throws IOException {
    choose(urlFile.refresh(member.members().listLocally().join().stream()
        .filter(other -> other.id() != member.members().selfId() && !other.learner()).toList()));
  }

  private synchronized void choose(List<String> urls) throws IOException {
    if (!urls.isEmpty() && !urls.contains(server)) {
      write(urls.getFirst());
      server = urls.getFirst();
    }
  }

  private void write(String url) throws IOException {
    pki.ensureKubeconfig(file, url, pki.ensure(KeyFlags.NONE, ServingNames.ofApiServer("localhost", List.of())),
        CertificateSpec.client("kubernetes-admin", List.of("system:masters"), PkiLimits.LIFETIME));
  }

  private static Optional<String> apiUrl(RunningMember member, LocalMember other) {
    try {
      var entry = JsonNodeFactory.instance.objectNode();
      other.peerUrls().forEach(entry.putArray("peerURLs")::add);
      entry.set("report", member.reports().fetchReport(other, RESPONSE_TIMEOUT));
      return new ClusterMember(entry).apiUrl();
    } catch (IOException down) {
      return Optional.empty();
    }
  }
}
