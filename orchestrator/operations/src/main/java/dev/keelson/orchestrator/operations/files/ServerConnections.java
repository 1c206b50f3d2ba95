package dev.keelson.orchestrator.operations.files;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.files.FileClient;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.operations.shared.Witnesses;
import dev.keelson.orchestrator.operations.status.ClusterMember;
import dev.keelson.orchestrator.storage.local.LocalStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Connects to the API of the other servers on demand, with the administrator's kubeconfig. Thread-safe. */
final class ServerConnections implements AutoCloseable {
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(3);

  private final RunningMember member;
  private final Path kubeconfig;
  private final Map<String, HttpsTransport> byUrl = new HashMap<>();
  private @Nullable FileTime loaded;

  ServerConnections(RunningMember member, Path kubeconfig) {
    this.member = member;
    this.kubeconfig = kubeconfig;
  }

  Map<String, OtherServers.Connector> byName() {
    var witnesses = new Witnesses(new LocalStore(member.kv(), SystemTime.CLOCK));
    var servers = new TreeMap<String, OtherServers.Connector>();
    for (var other : witnesses.servers(member.members().listLocally().join())) {
      if (other.id() != member.members().selfId() && !other.name().isEmpty()) {
        servers.put(other.name(), () -> new FileClient(transport(url(other))));
      }
    }
    return servers;
  }

  private String url(LocalMember other) throws IOException {
    var entry = JsonNodeFactory.instance.objectNode();
    entry.set("report", member.reports().fetchReport(other, REPORT_TIMEOUT));
    return new ClusterMember(entry).apiUrl().orElseThrow(() -> new IOException("it does not serve the API yet"));
  }

  private synchronized Transport transport(String url) throws IOException {
    var modified = Files.getLastModifiedTime(kubeconfig);
    if (!modified.equals(loaded)) {
      close(); // the credentials were renewed
      loaded = modified;
    }
    var transport = byUrl.get(url);
    if (transport == null) {
      transport = new HttpsTransport(Kubeconfig.read(kubeconfig).withServer(url), "keelson");
      byUrl.put(url, transport);
    }
    return transport;
  }

  @Override
  public synchronized void close() {
    byUrl.values().forEach(HttpsTransport::close);
    byUrl.clear();
  }
}
