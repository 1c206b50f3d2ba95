package dev.keelson.agent.volume.job;

import dev.keelson.agent.volume.jail.Bind;
import dev.keelson.agent.volume.jail.Jail;
import dev.keelson.agent.volume.jail.WriteGuard;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.volume.data.Job;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The target's side of a move: an rsync daemon for each stream, whose only module is the incoming copy. Thread-safe:
 * the threads of requests serve streams, and those of jobs drain or stop them.
 */
final class Receiver {
  private static final Logger LOG = LoggerFactory.getLogger(Receiver.class);
  /** Without the chroot, the daemon would rewrite symbolic links that point out of the module. */
  private static final String CONFIGURATION = """
      log file = /dev/null
      reverse lookup = no
      [data]
      path = /data
      use chroot = yes
      munge symlinks = no
      numeric ids = yes
      uid = 0
      gid = 0
      read only = no
      write only = yes
      """;

  private final Jail jail;
  private final Path volumes;
  private final Path data;
  private final String transfer;
  private final byte[] token;
  private @Nullable Rsync last;
  private boolean isRevoked;
  private int streams;
  /** After a failed write, files may lack their content although their size and mtime are right. */
  private volatile @Nullable IOException failure;

  Receiver(Jail jail, Path volumes, Path data, Job job) {
    this.jail = jail;
    this.volumes = volumes;
    this.data = data;
    this.transfer = job.transfer();
    this.token = job.peer().token().getBytes(StandardCharsets.UTF_8);
  }

  /** Checks for the programs, and writes the daemon's configuration. */
  static synchronized void prepare(Path volumes) throws IOException {
    Jail.find("rsync");
    Jail.find("bwrap");
    var file = configuration(volumes);
    if (!Files.exists(file) || !Files.readString(file).equals(CONFIGURATION)) {
      AtomicFile.writePublic(file, CONFIGURATION);
    }
  }

  private static Path configuration(Path volumes) {
    return volumes.resolve(".rsyncd.conf");
  }

  synchronized boolean accepts(String id, String offered) {
    return !isRevoked && transfer.equals(id) && MessageDigest.isEqual(token, offered.getBytes(StandardCharsets.UTF_8));
  }

  static Refusal unexpected() {
    return new Refusal(Reason.UNAUTHORIZED,
        "the agent does not expect this stream, perhaps because it has restarted; start the move again");
  }

  void serve(Supplier<PeerConnection> accept) throws IOException, InterruptedException {
    WriteGuard.requireSpace(volumes);
    var rsync = start();
    try (rsync; var link = accept.get()) {
      relay(rsync, link);
    } finally {
      synchronized (this) {
        streams--;
        notifyAll();
      }
    }
  }

  private void relay(Rsync rsync, PeerConnection link) throws InterruptedException {
    try {
      int code = WriteGuard.during(data, volumes, rsync::close, () -> rsync.run(link, _ -> {}));
      if (code != 0 && !rsync.firstError().isEmpty()) {
        LOG.warn("The rsync daemon for {} exited with code {}: {}", data, code, rsync.firstError());
      }
    } catch (IOException failed) {
      failure = failed;
    }
  }

  private void requireIntact() throws IOException {
    var failed = failure;
    if (failed != null) {
      throw failed;
    }
  }

  /** Starts a daemon, and kills the previous one: the source sends only one stream at a time. */
  private synchronized Rsync start() throws IOException, InterruptedException {
    if (isRevoked) {
      throw unexpected();
    }
    requireIntact();
    if (last != null) {
      last.close();
    }
    last = new Rsync(jail.start(
        List.of(new Bind(data, "/data", true), new Bind(configuration(volumes), "/rsyncd.conf", false)),
        Map.of(), List.of("rsync", "--server", "--daemon", "--config=/rsyncd.conf", ".")));
    streams++;
    return last;
  }

  /** Refuses further streams, and waits for those that run. Returns whether the last one succeeded. */
  synchronized boolean drain() throws IOException, InterruptedException {
    isRevoked = true;
    while (streams > 0) {
      wait();
    }
    requireIntact();
    return last != null && last.awaitExit() == 0;
  }

  synchronized void stop() {
    isRevoked = true;
    if (last != null) {
      last.close();
    }
  }
}
