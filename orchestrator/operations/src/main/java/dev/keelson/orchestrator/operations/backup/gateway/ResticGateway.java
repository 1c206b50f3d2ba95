package dev.keelson.orchestrator.operations.backup.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.keelson.base.Causes;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.operations.backup.s3.S3Folder;
import dev.keelson.orchestrator.operations.volume.RepositoryTickets;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Authenticates restic's requests by their ticket, and passes them to an {@link AppendOnlyRepository}. Thread-safe. */
public final class ResticGateway implements HttpHandler, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ResticGateway.class);

  /** Agents write packs of a few MiB. Only the listing of a huge directory makes a larger one. */
  private static final int UPLOAD_BYTES_MAX = 64 << 20;

  /** Bounds the memory that one node can occupy. An agent's restic opens no more connections. */
  private static final int REQUESTS_PER_NODE = 4;

  private final RepositoryTickets tickets;
  private final ExecutorService threads = Threads.executor("restic gateway");
  private final Map<String, Semaphore> slots = new ConcurrentHashMap<>();

  @FunctionalInterface
  private interface Action {
    void run(RepositoryTickets.Grant grant, String name, String path) throws IOException, InterruptedException;
  }

  public ResticGateway(RepositoryTickets tickets) {
    this.tickets = tickets;
  }

  @Override
  public void handle(HttpCall call) {
    whenGranted(call, (grant, name, path) -> {
      var slot = slots.computeIfAbsent(grant.node(), _ -> new Semaphore(REQUESTS_PER_NODE, true));
      slot.acquire();
      try {
        new AppendOnlyRepository(new S3Folder(grant.repository(), name), grant.appends()).serve(call, path);
      } finally {
        slot.release();
      }
    });
  }

  @Override
  public void checkAccess(HttpCall call, Runnable admitted) {
    whenGranted(call, (_, _, _) -> admitted.run());
  }

  @Override
  public int bodyBytesMax(CharSequence target, int usual) {
    return UPLOAD_BYTES_MAX;
  }

  private void whenGranted(HttpCall call, Action action) {
    threads.execute(() -> {
      try {
        var grant = ticket(call).flatMap(tickets::open);
        var parts = call.path().substring(Repository.GATEWAY_PATH.length()).split("/", 2);
        if (grant.isEmpty()) {
          AppendOnlyRepository.refuse(call, 401, "the ticket is not valid");
        } else if (parts.length < 2 || !grant.get().names().contains(parts[0])) {
          AppendOnlyRepository.refuse(call, 403, "the ticket is for another repository");
        } else {
          call.authenticated();
          action.run(grant.get(), parts[0], parts[1]);
        }
      } catch (IOException | RuntimeException failed) {
        LOG.warn("Failed to serve {} {} from S3: {}", call.method(), call.path(), Causes.of(failed));
        AppendOnlyRepository.refuse(call, 502, "see the server's log");
      } catch (InterruptedException _) {
        AppendOnlyRepository.refuse(call, 503, "the server is stopping");
      }
    });
  }

  /** restic sends it as the password of basic authentication. */
  private static Optional<String> ticket(HttpCall call) {
    try {
      return call.header("authorization").filter(header -> header.startsWith("Basic "))
          .map(header -> new String(Base64.getDecoder().decode(header.substring("Basic ".length())), US_ASCII))
          .map(login -> login.substring(login.indexOf(':') + 1));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
