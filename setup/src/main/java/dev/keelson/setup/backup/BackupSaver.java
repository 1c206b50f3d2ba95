package dev.keelson.setup.backup;

import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.api.etcd.offline.MemberCopy;
import dev.keelson.api.etcd.offline.StoppedMember;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.operations.backup.BackupState;
import dev.keelson.orchestrator.operations.backup.DiskSpace;
import dev.keelson.orchestrator.operations.backup.Saver;
import dev.keelson.orchestrator.operations.backup.volume.ClusterVolumes;
import dev.keelson.orchestrator.operations.status.MemberRoutes;
import dev.keelson.orchestrator.operations.witness.ApiUrlFile;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.setup.status.Servers;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/** Implements {@code keelson backup save} and {@code prune}. */
final class BackupSaver {
  private final ServerOptions.Server server;
  private final Consumer<String> out;
  private final Path data;
  private final Saver saver;

  BackupSaver(ServerOptions.Server server, boolean withVolumes, Consumer<String> out) {
    this.server = server;
    this.out = out;
    this.data = server.files().dataDirectory();
    var storeOnly = new Saver(server.files(), this::copy, new DiskSpace(data), SystemTime.CLOCK, out);
    this.saver = withVolumes ? storeOnly.with(new ClusterVolumes(server.kubeconfig(), SystemTime.CLOCK, out))
        : storeOnly;
  }

  boolean hasServer() {
    return new StoppedMember(data).hasKeelsonStore();
  }

  void save(String reason, boolean asConfigured, Duration timeout) throws IOException, InterruptedException {
    server.targets().check();
    try (var _ = lock(timeout)) {
      catchUp();
      report(saver.save(server.targets(), reason, asConfigured));
    }
  }

  void saveAs(String location, Duration timeout) throws IOException, InterruptedException {
    try (var _ = lock(timeout)) {
      catchUp();
      report(saver.saveAs(location, server.targets()));
    }
  }

  void prune(Duration timeout) throws IOException, InterruptedException {
    server.targets().check();
    try (var _ = lock(timeout)) {
      if (saver.prune(server.targets(), BackupLister.DOWNLOADS) == 0) {
        out.accept("There is no backup to delete.");
      }
    }
  }

  private Closeable lock(Duration timeout) throws IOException, InterruptedException {
    if (!hasServer()) {
      throw new UserError(Files.exists(data) && !Files.isReadable(data)
          ? "cannot read " + data + ": run the command as root (sudo)"
          : "there is no server in " + data + ": run this on a server, or name its --data-dir");
    }
    return saver.lock(timeout);
  }

  /** Waits until the server has applied all acknowledged writes, by a quorum read. Warns if that is impossible. */
  private void catchUp() {
    if (!ApiUrlFile.read(data).isEmpty()) { // the kubeconfig of a witness leads to another member
      out.accept("This machine is a witness, so the servers may have newer data than it saves.");
      return;
    }
    boolean isCurrent;
    try (var transport = HttpsTransport.withLongTimeouts(Kubeconfig.read(server.kubeconfig()), "keelson",
        Servers.LONG_TIMEOUT)) {
      var client = new RestClient(transport);
      server.files().ensureSecret(client);
      isCurrent = client.read(MemberRoutes.STATUS).path("quorum").asBoolean();
    } catch (IOException | Refusal | Unreachable unreachable) {
      isCurrent = false;
    }
    if (!isCurrent) {
      out.accept("This server does not respond or has no quorum, so other servers may have newer data than it saves.");
    }
  }

  private StoreState copy() throws IOException {
    var copy = new MemberCopy(data, server.log());
    long bytes = copy.bytes();
    new DiskSpace(data).require(data, bytes);
    out.accept("Reading the store in " + data + " (" + BackupLister.formatSize(bytes) + " with its log)");
    return copy.open(new BackupState(data).scratch());
  }

  /** The file must be the last word of the output, because scripts read it there. */
  private void report(Saver.Saved saved) {
    out.accept("To restore this backup, you need " + saved.manifest()
        .secretDescription() + "; keep it on another machine.");
    out.accept("Saved and read back revision " + saved.manifest()
        .revision() + " (" + BackupLister.formatSize(saved.bytes()) + ") in " + saved.location());
  }
}
