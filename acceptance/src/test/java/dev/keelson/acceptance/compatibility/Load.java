package dev.keelson.acceptance.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A client that writes one new name after the other, to three servers in turn. It gives each write one attempt, except
 * at a server that is {@link #replacing being replaced}: if that one fails, the next server has to do the write.
 */
final class Load implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  /** Leaves the processor to servers that start. */
  private static final Duration PAUSE = Duration.ofMillis(40);
  private static final int SERVERS = 3;
  private static final int NONE = -1;

  private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final Write write;
  private final Supplier<String> logs;
  private final Thread thread;
  private volatile int replaced = NONE;
  private volatile boolean closed;

  interface Write {
    /** Returns the revision. */
    String at(int ordinal, String name) throws Exception;
  }

  Load(String prefix, Write write, Supplier<String> logs) {
    this.write = write;
    this.logs = logs;
    thread = Thread.startVirtualThread(() -> {
      for (int turn = 0; !closed; turn++) {
        send(turn % SERVERS, prefix + turn);
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    });
  }

  private void send(int ordinal, String name) {
    boolean wasReplaced = replaced == ordinal;
    try {
      acknowledged.put(name, write.at(ordinal, name));
    } catch (Exception | AssertionError failed) {
      if (wasReplaced || replaced == ordinal) {
        send((ordinal + 1) % SERVERS, name);
      } else {
        failures.add(name + " at m" + (ordinal + 1) + ": " + failed);
      }
    }
  }

  /** Runs a task that stops a server and starts it again. All servers take writes before and after. */
  void replacing(int ordinal, Runnable restart) {
    awaitProgress();
    replaced = ordinal;
    restart.run();
    replaced = NONE;
    awaitProgress();
  }

  /** Waits until each server has had another turn. */
  void awaitProgress() {
    int wanted = acknowledged.size() + SERVERS + 1;
    Await.until("writes succeed", LIMIT, logs, () -> acknowledged.size() >= wanted || !failures.isEmpty());
    assertNoneFailed();
  }

  private void assertNoneFailed() {
    assertEquals(List.of(), failures, logs);
  }

  /** After {@link #close}: no write has failed, and each is stored with the revision that was acknowledged. */
  void assertNothingLost(Map<String, String> stored) {
    assertNoneFailed();
    assertEquals(List.of(), acknowledged.entrySet().stream()
        .filter(each -> !each.getValue().equals(stored.get(each.getKey()))).toList(), "lost or changed");
  }

  @Override
  public void close() {
    closed = true;
    Await.until("the last write ends", LIMIT, logs, () -> !thread.isAlive());
  }
}
