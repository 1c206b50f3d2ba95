package dev.keelson.api.etcd.backup;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.answer.ServerVersion;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.proto.etcd.MaintenanceGrpc;
import dev.keelson.api.proto.etcd.SnapshotRequest;
import dev.keelson.api.proto.etcd.SnapshotResponse;
import dev.keelson.base.Sha256;
import dev.keelson.base.worker.Threads;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code Maintenance.Snapshot}: sends the database in chunks, then its SHA-256, as etcd does. */
public final class SnapshotMethod {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotMethod.class);

  /** The same as in etcd. */
  private static final int CHUNK_BYTES = 32 << 10;

  static final String PREFIX = "snapshot-";

  private final SnapshotSource source;
  private final Store store;
  private final Path directory;

  private SnapshotMethod(SnapshotSource source, Store store, Path directory) {
    this.source = source;
    this.store = store;
    this.directory = directory;
  }

  /** Creates the method. Each call keeps temporary files in {@code directory}, which is on the data disk. */
  public static ServerMethodDefinition<SnapshotRequest, SnapshotResponse> define(
      Backend backend, Duration timeout, Path directory) {
    removeLeftovers(directory);
    var method = new SnapshotMethod(
        new SnapshotSource(backend.headers().memberId(), backend.store(), backend.replica(), timeout),
        backend.store(), directory);
    return ServerMethodDefinition.create(MaintenanceGrpc.getSnapshotMethod(), (call, _) -> {
      call.request(1);
      return method.new SnapshotCall(call);
    });
  }

  /** Removes temporary files that a crash has left. */
  private static void removeLeftovers(Path directory) {
    try (var tempDirs = Files.newDirectoryStream(directory, PREFIX + "*")) {
      for (Path tempDir : tempDirs) {
        try (var files = Files.newDirectoryStream(tempDir)) {
          for (Path file : files) {
            Files.delete(file);
          }
        }
        Files.delete(tempDir);
      }
    } catch (IOException refused) {
      LOG.warn("failed to remove an unfinished snapshot from {}", directory, refused);
    }
  }

  /** Serves one call on its own thread "snapshot", which blocks on the disk and on the client. */
  private final class SnapshotCall extends ServerCall.Listener<SnapshotRequest> {
    private final ServerCall<SnapshotRequest, SnapshotResponse> call;
    private final Semaphore permits = new Semaphore(0);
    private @Nullable Thread thread;
    private String storageVersion = "";

    SnapshotCall(ServerCall<SnapshotRequest, SnapshotResponse> call) {
      this.call = call;
    }

    @Override
    public void onHalfClose() {
      thread = Threads.startPlatform("snapshot", this::run);
    }

    @Override
    public void onReady() {
      permits.release();
    }

    @Override
    public void onCancel() {
      if (thread != null) {
        thread.interrupt();
      }
    }

    private void run() {
      Status outcome = Status.OK;
      try {
        Path tempDir = Files.createTempDirectory(directory, PREFIX);
        Path file = tempDir.resolve(Backup.FILE);
        try {
          try (View view = source.view()) {
            Backup.write(view, tempDir);
          }
          storageVersion = ServerVersion.storage(store.isDowngrading());
          call.sendHeaders(new Metadata());
          send(file);
        } finally {
          Files.deleteIfExists(file);
          Files.delete(tempDir);
        }
      } catch (InterruptedException _) {
        outcome = Status.CANCELLED;
      } catch (IOException | RuntimeException failure) {
        LOG.warn("failed to send a snapshot", failure);
        outcome = Errors.status(failure);
      }
      call.close(outcome, new Metadata());
    }

    private void send(Path file) throws IOException, InterruptedException {
      long remaining = Files.size(file);
      MessageDigest sum = Sha256.newDigest();
      try (InputStream in = Files.newInputStream(file)) {
        var chunk = new byte[CHUNK_BYTES];
        for (int length; (length = in.readNBytes(chunk, 0, CHUNK_BYTES)) > 0;) {
          sum.update(chunk, 0, length);
          remaining -= length;
          send(ByteString.copyFrom(chunk, 0, length), remaining);
        }
      }
      send(ByteString.copyFrom(sum.digest()), 0);
    }

    private void send(ByteString chunk, long remaining) throws InterruptedException {
      while (!call.isReady()) {
        permits.acquire();
      }
      call.sendMessage(SnapshotResponse.newBuilder()
          .setBlob(chunk).setRemainingBytes(remaining).setVersion(storageVersion).build());
    }
  }
}
