package dev.keelson.etcdctl.v3.cluster;

import dev.keelson.api.proto.etcd.SnapshotRequest;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.session.Session;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * {@code snapshot save}: writes to a temporary file and renames it when it is complete. It has no timeout unless one is
 * set. Only the owner can read the file, because it contains all secrets of the cluster.
 */
final class SnapshotCommand {
  private SnapshotCommand() {}

  static void run(Session session) throws InterruptedException {
    if (session.words().size() != 1) {
      throw Failure.badArguments("snapshot save expects one argument");
    }
    var client = session.client();
    if (client.endpoints().size() != 1) {
      throw Failure.badArguments("snapshot must be requested to one selected node, not multiple ["
          + String.join(" ", client.endpoints()) + "]");
    }
    var name = session.words().getFirst();
    var file = Path.of(name);
    var part = Path.of(name + ".part");
    try {
      Files.deleteIfExists(part);
      Files.createFile(part, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      fetch(session, part);
      AtomicFile.commit(part, file);
    } catch (RpcException refused) {
      throw discardAndFail(part, ErrorText.of(refused.status()));
    } catch (IOException unwritable) {
      throw discardAndFail(part, "could not write " + part + ": " + unwritable.getMessage());
    }
    session.terminal().out().println("Snapshot saved at " + name);
  }

  private static void fetch(Session session, Path part) throws IOException, RpcException, InterruptedException {
    var timeout = session.arguments().isGiven("command-timeout")
        ? session.deadline()
        : Deadline.never(session.terminal().time());
    try (var file = new FileOutputStream(part.toFile());
        var call = session.client().open(Rpcs.snapshot(), false, session.deadline())) {
      call.send(SnapshotRequest.getDefaultInstance(), true, timeout);
      for (var chunk = call.receive(timeout); chunk != null; chunk = call.receive(timeout)) {
        chunk.getBlob().writeTo(file);
      }
    }
  }

  private static Failure discardAndFail(Path part, String text) {
    try {
      Files.deleteIfExists(part);
    } catch (IOException undeletable) {
      return new Failure(ExitCode.INTERRUPTED, text + " (and " + part + " could not be removed)");
    }
    return new Failure(ExitCode.INTERRUPTED, text);
  }
}
