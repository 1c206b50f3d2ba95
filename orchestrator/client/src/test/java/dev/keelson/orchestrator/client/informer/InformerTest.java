package dev.keelson.orchestrator.client.informer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ChangeEvent;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class InformerTest {
  private static ListResult page(String uid, String version) {
    var pod = "{metadata: {name: web-0, namespace: default, uid: %s, resourceVersion: '%s'}}".formatted(uid, version);
    return new ListResult(List.of(Yaml.object(pod)), version);
  }

  /** A server with these lists, one after the other; the last can be followed, and nothing more happens. */
  private static ApiClient server(Queue<ListResult> pages) {
    var end = new CountDownLatch(1);
    return (ApiClient) Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, _) -> {
          if (method.getName().equals("listForCache")) {
            return pages.remove();
          }
          if (!pages.isEmpty()) {
            throw Refusals.expired("too old resource version");
          }
          return new ChangeStream() {
            @Override
            public Optional<ChangeEvent> next() {
              try {
                end.await();
              } catch (InterruptedException ending) {
                Thread.currentThread().interrupt();
              }
              return Optional.empty();
            }

            @Override
            public void close() {
              end.countDown();
            }
          };
        });
  }

  @Test
  void after_a_broken_watch_long_lists_are_spread_over_more_time() throws InterruptedException {
    assertEquals(300, jitterMillisAfterBrokenWatch(500));
    assertEquals(800, jitterMillisAfterBrokenWatch(501));
  }

  private static long jitterMillisAfterBrokenWatch(int objects) throws InterruptedException {
    var server = (ApiClient) Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, _) -> {
          if (!method.getName().equals("listForCache")) {
            throw new Unreachable("connection reset", new IOException());
          }
          return new ListResult(
              IntStream.range(0, objects).mapToObj(i -> Yaml.object("metadata: {name: n" + i + "}")).toList(), "1");
        });
    var bounds = new LinkedBlockingQueue<Long>();
    var random = new RandomGenerator() {
      @Override
      public long nextLong() {
        return 0;
      }

      @Override
      public long nextLong(long bound) {
        bounds.add(bound);
        return 0;
      }
    };
    try (var _ = Informer.start(server, ResourceTypes.NODES, Selection.ALL, random)) {
      return bounds.take();
    }
  }

  /** As a pod of a stateful set: whoever compares what it looks like must not take it for the one before. */
  @Test
  void another_object_of_the_same_name_is_new_and_the_old_one_gone() throws InterruptedException {
    var pages = new ConcurrentLinkedQueue<>(List.of(page("a", "1"), page("b", "7")));
    var received = new LinkedBlockingQueue<String>();
    var informer = Informer.start(server(pages), ResourceTypes.PODS, Selection.ALL, new SplittableRandom(1));
    try (informer) {
      informer.listen((before, after) ->
          received.add(before.map(Metadata::uid).orElse("-") + " " + after.map(Metadata::uid).orElse("-")));
      var all = new ArrayList<String>();
      while (!all.contains("- b")) {
        all.add(String.valueOf(received.poll(1, TimeUnit.MINUTES)));
        assertFalse(all.contains("null") || all.contains("a b"), () -> "heard: " + all);
      }
    }
  }

  @Test
  void a_listener_that_fails_keeps_nothing_from_the_others() throws InterruptedException {
    var changes = new LinkedBlockingQueue<ChangeEvent>();
    var server = (ApiClient) Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, _) -> method.getName().equals("listForCache") ? page("a", "1") : new ChangeStream() {
          @Override
          public Optional<ChangeEvent> next() {
            try {
              return Optional.of(changes.take());
            } catch (InterruptedException ending) {
              Thread.currentThread().interrupt();
              return Optional.empty();
            }
          }

          @Override
          public void close() {}
        });
    var received = new LinkedBlockingQueue<String>();
    var informer = Informer.start(server, ResourceTypes.PODS, Selection.ALL, new SplittableRandom(1));
    try (informer) {
      informer.listen((before, _) -> before.ifPresent(pod -> {
        throw new IllegalStateException("no idea what to do without " + Metadata.name(pod));
      }));
      informer.listen((_, after) -> received.add(after.isPresent() ? "come" : "gone"));
      assertEquals("come", received.poll(1, TimeUnit.MINUTES));
      changes.add(new ChangeEvent(ChangeEvent.Type.DELETED, page("a", "2").items().getFirst()));
      assertEquals("gone", received.poll(1, TimeUnit.MINUTES));
    }
  }

  /** As from a proxy whose servers are away. */
  @Test
  void pods_are_not_gone_because_the_api_is_not_found() throws InterruptedException {
    var pages = new ConcurrentLinkedQueue<>(List.of(page("a", "1"), page("a", "2")));
    var server = (ApiClient) Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, _) -> {
          if (method.getName().equals("listForCache")) {
            return pages.size() > 1 ? pages.remove() : pages.element();
          }
          throw new Refusal(Reason.NOT_FOUND, "default backend - 404");
        });
    var received = new LinkedBlockingQueue<String>();
    var informer = Informer.start(server, ResourceTypes.PODS, Selection.ALL, new SplittableRandom(1));
    try (informer) {
      informer.listen((before, after) ->
          received.add(before.map(Metadata::uid).orElse("-") + " " + after.map(Metadata::uid).orElse("-")));
      var all = new ArrayList<String>();
      while (!all.contains("a a")) {
        all.add(String.valueOf(received.poll(1, TimeUnit.MINUTES)));
        assertFalse(all.contains("null") || all.contains("a -"), () -> "heard: " + all);
      }
    }
  }

  @Test
  void only_custom_resources_are_gone_when_a_server_does_not_have_them() throws InterruptedException {
    assertEquals(1, objectsAfterNotFound(ResourceTypes.RESOURCE_CLAIMS));
    assertEquals(0, objectsAfterNotFound(new ResourceType("example.com", "v1", "things", "Thing")));
  }

  private static int objectsAfterNotFound(ResourceType type) throws InterruptedException {
    var pages = new ConcurrentLinkedQueue<>(List.of(page("a", "1")));
    var refusals = new CountDownLatch(2);
    var server = (ApiClient) Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, _, _) -> {
          if (!pages.isEmpty()) {
            return pages.remove();
          }
          refusals.countDown();
          throw Refusals.noSuchResource();
        });
    try (var informer = Informer.start(server, type, Selection.ALL, new SplittableRandom(1))) {
      assertTrue(refusals.await(1, TimeUnit.MINUTES));
      return informer.indexer().all().size();
    }
  }

  /** The store may have been restored meanwhile, and then uses the same versions for other content. */
  @Test
  void after_a_lost_connection_it_lists_again_and_compares_content() throws InterruptedException {
    var restored = page("a", "1");
    restored.items().getFirst().put("restored", true);
    var pages = new ConcurrentLinkedQueue<>(List.of(page("a", "1"), restored));
    var server = (ApiClient) Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, _) -> {
          if (method.getName().equals("listForCache")) {
            return pages.size() > 1 ? pages.remove() : pages.element();
          }
          throw new Unreachable("connection refused", new IOException());
        });
    var seen = new CountDownLatch(1);

    var informer = Informer.start(server, ResourceTypes.PODS, Selection.ALL, new SplittableRandom(1));
    try (informer) {
      informer.listen((_, after) -> after.filter(pod -> pod.has("restored")).ifPresent(_ -> seen.countDown()));

      assertTrue(seen.await(1, TimeUnit.MINUTES));
    }
  }

  /** As when what comes next cannot be converted: the server ends the watch, and does so again each time. */
  @Test
  void a_watch_that_ends_without_a_word_is_not_taken_up_at_once() throws InterruptedException {
    var begun = new LinkedBlockingQueue<Long>();
    var server = (ApiClient) Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, _) -> {
          if (method.getName().equals("listForCache")) {
            return page("a", "1");
          }
          begun.add(System.nanoTime());
          return new ChangeStream() {
            @Override
            public Optional<ChangeEvent> next() {
              return Optional.empty();
            }

            @Override
            public void close() {}
          };
        });
    var informer = Informer.start(server, ResourceTypes.PODS, Selection.ALL, new SplittableRandom(1));
    try (informer) {
      long first = begun.take();
      assertTrue(begun.take() - first >= TimeUnit.MILLISECONDS.toNanos(500));
    }
  }

  /** A server with one pod, where nothing happens until the watch is closed. */
  private static ApiClient calm() {
    return (ApiClient) Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, _) -> method.getName().equals("listForCache") ? page("a", "1") : new ChangeStream() {
          private final CountDownLatch closed = new CountDownLatch(1);

          @Override
          public Optional<ChangeEvent> next() {
            try {
              closed.await();
            } catch (InterruptedException ending) {
              Thread.currentThread().interrupt();
            }
            return Optional.empty();
          }

          @Override
          public void close() {
            closed.countDown();
          }
        });
  }

  @Test
  void a_resource_is_followed_as_long_as_somebody_uses_it() {
    var pool = new InformerPool(calm(), new SplittableRandom(1));
    try (var one = pool.open(); var other = pool.open()) {
      var pods = one.of(ResourceTypes.PODS);
      assertSame(pods, other.of(ResourceTypes.PODS));
      one.release(ResourceTypes.PODS);
      assertSame(pods, other.of(ResourceTypes.PODS));
      other.release(ResourceTypes.PODS);
      assertNotSame(pods, other.of(ResourceTypes.PODS));
    }
  }
}
