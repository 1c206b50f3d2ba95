package dev.keelson.orchestrator.storage.local;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.election.Fence;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.storage.Swap;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A fence whose token is the revision of a key. The Lease itself cannot be that key, because each renewal changes it.
 *
 * <p>A request within this process runs on its caller's thread. A guarded client binds the token to that thread, and
 * {@link LocalStore} compares it in the transaction of each write.
 */
public final class StoreFence implements Fence {
  private static final String PREFIX = "/registry/keelson/fences/";
  private static final ScopedValue<Token> CURRENT = ScopedValue.newInstance();

  private final ObjectStore store;
  private final String key;
  private final String identity;
  private Token claimed;

  /** @param lost set when a write was rejected */
  record Token(String key, long revision, AtomicBoolean lost) {}

  /** {@code identity} is stored in the key, for information only. */
  public StoreFence(ObjectStore store, String lease, String identity) {
    this.store = store;
    this.key = PREFIX + lease;
    this.identity = identity;
    this.claimed = new Token(key, -1, new AtomicBoolean());
  }

  /** The token that the writes of this thread depend on. */
  static Optional<Token> current() {
    return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
  }

  @Override
  public long read() {
    return store.get(key).object().map(Stored::revision).orElse(0L);
  }

  @Override
  public boolean claim(long read) {
    if (store.replace(key, identity.getBytes(StandardCharsets.UTF_8), read) instanceof Swap.Succeeded(long revision)) {
      claimed = new Token(key, revision, new AtomicBoolean());
      return true;
    }
    return false;
  }

  @Override
  public boolean isLost() {
    return claimed.lost().get();
  }

  /** Returns a client whose writes are fenced. It is a dynamic proxy, so that no method can be forgotten. */
  @Override
  public ApiClient guard(ApiClient client) {
    var bound = ScopedValue.where(CURRENT, claimed);
    return (ApiClient) Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, arguments) -> {
          try {
            return bound.call(() -> method.invoke(client, arguments));
          } catch (InvocationTargetException failed) {
            throw failed.getCause();
          }
        });
  }
}
