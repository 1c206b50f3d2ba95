package dev.keelson.agent.volume.job;

import dev.keelson.agent.volume.backup.Changes;
import dev.keelson.agent.volume.jail.Bind;
import dev.keelson.agent.volume.jail.Jail;
import dev.keelson.orchestrator.volume.data.Job;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The source's side of a move: runs rsync. Thread-safe; each job's thread calls it. */
final class Sender {
  /** Keeps the stream in descriptors 3 and 4, and sends rsync's own output to standard error. */
  private static final String LAUNCHER = "exec /program/rsync \"$@\" 3<&0 4>&1 </dev/null >&2";
  /** The remote shell only relays those descriptors. It exits, as rsync expects, when the target closes the stream. */
  private static final String RELAY = "--rsh=sh -c \"exec 5<&0; cat <&5 >&4 & exec cat <&3\" relay";
  /** Without compression, the holes of sparse files would use bandwidth. */
  private static final List<String> OPTIONS = List.of("--archive", "--hard-links", "--acls", "--xattrs", "--sparse",
      "--numeric-ids", "--modify-window=-1", "--compress", "--compress-level=1", "--blocking-io", RELAY,
      "--info=progress2", "--human-readable", "--outbuf=N", "--stderr=client");
  private static final String TIMEOUT = "--timeout=120";
  /** rsync is silent while it computes the checksums of large files. */
  private static final String CHECKSUM_TIMEOUT = "--timeout=3600";
  /** Exit codes for files that changed or vanished while they were read. */
  private static final Set<Integer> INCOMPLETE = Set.of(23, 24);

  private final VolumeCopies copies;
  private final Jail jail;
  private final long bandwidth;
  private final Map<TransferCopy, Changes> sinceLivePass = new ConcurrentHashMap<>();

  Sender(VolumeCopies copies, Jail jail, long bandwidth) {
    this.copies = copies;
    this.jail = jail;
    this.bandwidth = bandwidth;
  }

  /** Copies while pods run. It skips no file, because the changes since an earlier attempt are unknown. */
  void send(Job job, Consumer<String> progress) throws IOException, InterruptedException {
    var item = job.items().getFirst();
    var node = copies.node();
    var data = copies.homes().open(copies.homes().home(item.volume()), item.sized());
    forget(item.volume());
    var users = copies.homes().gate().awaitUsers(item.volume(), node::activePods);
    var changes = Changes.begin(data, users.stream().map(node::cgroup).toList());
    runRsync(job, List.of(source(data)), progress, TIMEOUT, "--delete", "--ignore-times");
    sinceLivePass.put(TransferCopy.of(job, TransferCopy.Role.HELD), changes);
  }

  /** Copies the sealed data. */
  void sendLast(Job job, Consumer<String> progress) throws IOException, InterruptedException {
    var held = TransferCopy.of(job, TransferCopy.Role.HELD);
    var data = copies.homes().open(copies.path(held), job.items().getFirst().sized());
    // In a partial copy, so that it is cleaned up after a kill.
    var scratch = Files.createDirectories(copies.path(held.withRole(TransferCopy.Role.PARTIAL)));
    try {
      sendChanges(job, data, scratch.resolve("changed"), progress);
    } catch (TargetFull _) {
      // rsync writes a file beside its old version. Doing so in place would corrupt former hard links.
      runRsync(job, List.of(source(Files.createDirectories(scratch.resolve("empty")))), progress, TIMEOUT, "--delete");
      runRsync(job, List.of(source(data)), progress, TIMEOUT);
    }
  }

  /** Sends the files known to have changed, or else compares checksums: size and mtime miss some writes. */
  private void sendChanges(Job job, Path data, Path list, Consumer<String> progress)
      throws IOException, InterruptedException {
    var changes = sinceLivePass.get(TransferCopy.of(job, TransferCopy.Role.HELD));
    if (changes == null) {
      runRsync(job, List.of(source(data)), progress, CHECKSUM_TIMEOUT, "--delete", "--checksum");
      return;
    }
    try (var names = new DottedNames(new BufferedOutputStream(Files.newOutputStream(list)))) {
      changes.list(data, names);
    }
    if (Files.size(list) > 0) {
      runRsync(job, List.of(source(data), new Bind(list, "/changed", false)), progress, TIMEOUT,
          "--ignore-times", "--force", "--from0", "--files-from=/changed");
    }
    runRsync(job, List.of(source(data)), progress, TIMEOUT, "--delete");
  }

  void forget(String volume) {
    sinceLivePass.keySet().removeIf(spare -> spare.volume().equals(volume));
  }

  private static Bind source(Path data) {
    return new Bind(data, "/data", false);
  }

  private void runRsync(Job job, List<Bind> sources, Consumer<String> progress, String... options)
      throws IOException, InterruptedException {
    var binds = new ArrayList<>(sources);
    binds.add(new Bind(Jail.find("rsync"), "/program/rsync", false));
    var command = new ArrayList<>(List.of("sh", "-c", LAUNCHER, "rsync"));
    command.addAll(OPTIONS);
    command.addAll(List.of(options));
    command.addAll(List.of("--bwlimit=" + Math.ceilDiv(bandwidth, 1024), "/data/", "target::data/"));
    String error;
    try (var link = copies.node().connect(job.peer(), job.transfer());
        var rsync = new Rsync(jail.start(binds, Map.of(), command))) {
      int code = rsync.run(link, progress);
      if (code == 0 || (job.kind() == Job.Kind.SEND && INCOMPLETE.contains(code))) {
        return;
      }
      error = rsync.firstError().isEmpty() ? "rsync exited with code " + code : rsync.firstError();
    }
    // A target that is full, down or restarted refuses another stream with a better reason than rsync has.
    copies.node().connect(job.peer(), job.transfer()).close();
    var failure = "failed to copy the volume to node " + job.peer().node() + " (" + error + "); ";
    throw error.contains("No space left") || error.contains("quota exceeded")
        ? new TargetFull(failure + "expand the claim or free space there, and start the move again")
        : new IOException(failure + "fix the cause, and start the move again");
  }

  /** The target's copy has reached its size limit. */
  private static final class TargetFull extends IOException {
    TargetFull(String message) {
      super(message);
    }
  }

  /** Prefixes each name with "./", because rsync takes those that begin with # or ; for comments. */
  private static final class DottedNames extends FilterOutputStream {
    private boolean atStart = true;

    DottedNames(OutputStream list) {
      super(list);
    }

    @Override
    public void write(int next) throws IOException {
      if (atStart) {
        out.write('.');
        out.write('/');
      }
      out.write(next);
      atStart = next == 0;
    }
  }
}
