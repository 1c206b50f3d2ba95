package dev.keelson.orchestrator.operations.join;

import dev.keelson.base.UserError;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.client.join.JoinTokens;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the API objects for the tokens in a server's certificate directory. The lock keeps the worker
 * "token-registration" and the threads of requests from publishing tokens out of order.
 */
public final class TokenRegistration {
  private static final Logger LOG = LoggerFactory.getLogger(TokenRegistration.class);

  private static final Duration NODE_TOKEN_LIFETIME = Duration.ofDays(1);
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofMinutes(1));

  private final Path certDir;
  private final Optional<ServerTokens> serverTokens;
  private final Supplier<JoinTokens> objects;
  private final boolean hasNewKeys;

  /**
   * @param serverTokens empty if the server does not have the CA's key
   * @param hasNewKeys whether the server's keys have replaced the cluster's
   */
  TokenRegistration(
      Path certDir, Optional<ServerTokens> serverTokens, Supplier<JoinTokens> objects, boolean hasNewKeys) {
    this.hasNewKeys = hasNewKeys;
    this.certDir = certDir;
    this.serverTokens = serverTokens;
    this.objects = objects;
  }

  /** Reports files that do not hold the right kind of token, before the server starts. */
  public static void checkFiles(Path certDir) throws IOException {
    var server = certDir.resolve(JoinToken.SERVER_FILE);
    if (JoinToken.read(server).filter(token -> !token.isForServers()).isPresent()) {
      throw new UserError(server + " contains a node token: delete the file, and run \"keelson token --as=server\"");
    }
    if (JoinToken.read(server).filter(JoinToken::isDerived).isPresent()) {
      throw new UserError(server + " contains a token that expires: delete the file");
    }
    var node = certDir.resolve(JoinToken.INITIAL_NODE_FILE);
    if (JoinToken.read(node).filter(JoinToken::isForServers).isPresent()) {
      throw new UserError(node + " contains a server token: delete the file, and run \"keelson token\"");
    }
  }

  /** Registers in the background, because a webhook that is down or a full store must not prevent startup. */
  AutoCloseable start() {
    return Workers.SYSTEM.named("token-registration").backoff(BACKOFF).start(this::register)::cancel;
  }

  private synchronized Next register() {
    try {
      if (hasNewKeys) {
        objects.get().replaceAuthorities();
      }
      var file = certDir.resolve(JoinToken.INITIAL_NODE_FILE);
      var initial = JoinToken.read(file);
      if (initial.isPresent()) {
        objects.get().register(initial.get(), NODE_TOKEN_LIFETIME);
        Files.deleteIfExists(file);
      }
      if (serverTokens.isPresent()) {
        var current = serverTokens.get().reconcile(false);
        if (current.isPresent()) {
          publish(current.get());
        }
      } else if (Files.exists(certDir.resolve(JoinToken.SERVER_FILE))) {
        LOG.warn("Not registering the server token: this server does not have the key of the cluster's CA");
      }
      return Next.done();
    } catch (IOException | Refusal | UserError failed) {
      LOG.warn("Failed to register the join tokens in {}; will retry: {}", certDir, failed.getMessage());
      return Next.retry();
    }
  }

  /** Creates the server token if there is none, or a new one to {@code rotate} it, and writes it to its file. */
  synchronized JoinToken ensureServerToken(boolean rotate) throws IOException {
    var tokens = serverTokens.orElseThrow(() -> Refusals.badRequest("this server does not have the key of the"
        + " cluster's CA, so it cannot add servers: add them with \"keelson-etcdctl member add\" and the same"
        + " key flags"));
    var current = rotate ? tokens.rotate() : tokens.reconcile(true).orElseThrow();
    publish(current);
    return current.token();
  }

  private void publish(ServerTokens.Current current) throws IOException {
    current.predecessor().ifPresent(objects.get().secrets()::revokeServerToken);
    objects.get().register(current.token(), Duration.ZERO);
  }
}
