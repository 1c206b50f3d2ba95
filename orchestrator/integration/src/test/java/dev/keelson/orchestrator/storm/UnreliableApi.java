package dev.keelson.orchestrator.storm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusals;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Fails one request in ten: refuses it, loses it, or loses its answer. */
final class UnreliableApi implements ApiClient {
  /** Of so many requests, four go wrong. */
  private static final int FINE = 40;

  private final ApiClient real;
  private final Random random;
  private final Watches watches;
  private final AtomicInteger lostAnswers = new AtomicInteger();
  private volatile boolean calm;

  UnreliableApi(ApiClient real, Watches watches, long seed) {
    this.real = real;
    this.watches = watches;
    this.random = new Random(seed);
  }

  void calm() {
    calm = true;
  }

  /** How often something was made of which the client does not know. */
  int lostCreations() {
    return lostAnswers.get();
  }

  private <T> T ask(Supplier<T> request) {
    return ask(request, new AtomicInteger());
  }

  private <T> T ask(Supplier<T> request, AtomicInteger lost) {
    return switch (calm ? FINE : random.nextInt(FINE)) {
      case 0 -> throw lost("request");
      case 1 -> {
        var _ = request.get();
        lost.incrementAndGet();
        throw lost("answer");
      }
      case 2 -> throw Refusals.internal("transient");
      case 3 -> throw Refusals.tooManyRequests("transient", 1);
      default -> request.get();
    };
  }

  private static Unreachable lost(String what) {
    return new Unreachable("the " + what + " was lost", new IOException("transient"));
  }

  @Override
  public ObjectNode get(ResourceType type, ObjectKey key) {
    return ask(() -> real.get(type, key));
  }

  @Override
  public ListResult list(ResourceType type, Selection selection) {
    return real.list(type, selection);
  }

  /** Only informers call this. */
  @Override
  public ListResult list(ResourceType type, Selection selection, Consumer<ObjectNode> trimming) {
    var page = real.list(type, selection, trimming);
    watches.listed(type, page.resourceVersion());
    return page;
  }

  @Override
  public ObjectNode create(ResourceType type, String namespace, ObjectNode object) {
    return ask(() -> real.create(type, namespace, object), lostAnswers);
  }

  @Override
  public ObjectNode update(ResourceType type, ObjectNode object) {
    return ask(() -> real.update(type, object));
  }

  @Override
  public ObjectNode updateStatus(ResourceType type, ObjectNode object) {
    return ask(() -> real.updateStatus(type, object));
  }

  @Override
  public ObjectNode patch(ResourceType type, ObjectKey key, Patch patch) {
    return ask(() -> real.patch(type, key, patch));
  }

  @Override
  public void delete(ResourceType type, ObjectKey key, Deletion deletion) {
    ask(() -> {
      real.delete(type, key, deletion);
      return true;
    });
  }

  @Override
  public ObjectNode post(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
    return ask(() -> real.post(type, key, subresource, body));
  }

  @Override
  public ObjectNode put(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
    return ask(() -> real.put(type, key, subresource, body));
  }

  @Override
  public ObjectNode read(String path) {
    return real.read(path);
  }

  @Override
  public ChangeStream watch(ResourceType type, Selection selection, String resourceVersion) {
    return watches.hold(type, real.watch(type, selection, resourceVersion));
  }
}
