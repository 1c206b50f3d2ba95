package dev.keelson.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.store.command.Command;
import dev.keelson.store.model.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Clients that write and read one register at all members, each one operation after the other. */
final class RegisterClients implements AutoCloseable {
  private static final int CLIENTS = 6;
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final String REGISTER = "register";

  private final RegisterHistory history = new RegisterHistory();
  private final List<Thread> threads = new ArrayList<>();
  private final TestCluster cluster;
  private final Predicate<TestCluster.Running> alive;
  private volatile boolean closed;

  /** @param alive false for a member that has crashed, whose responses reach no client */
  RegisterClients(TestCluster cluster, SplittableRandom random, Predicate<TestCluster.Running> alive) {
    this.cluster = cluster;
    this.alive = alive;
    for (int i = 0; i < CLIENTS; i++) {
      int client = i;
      SplittableRandom own = random.split();
      threads.add(Thread.startVirtualThread(() -> run(client, own)));
    }
  }

  void awaitOperations(int more) throws Exception {
    int before = history.size();
    Await.until("the majority goes on", () -> history.size() > before + more || !cluster.faults.isEmpty(),
        () -> cluster.all().stream().map(member -> member.replica().status()).toList().toString());
    assertEquals(List.of(), List.copyOf(cluster.faults));
  }

  /** Stops the clients, and checks their history against the commands that the leader has applied. */
  void assertLinearizable() throws Exception {
    close();
    for (Thread thread : threads) {
      thread.join();
    }
    TestCluster.Running leader = cluster.leader();
    Await.until("it has applied all writes", () -> succeeds(leader.replica().readBarrier(TIMEOUT)));
    List<String> log = leader.applier().commands().stream().map(put -> ((Command.Put) put).value().toUtf8()).toList();
    assertEquals(List.of(), history.contradictions(log), "the history is not linearizable");
    cluster.awaitSame(1);
  }

  @Override
  public void close() {
    closed = true;
  }

  private void run(int client, SplittableRandom random) {
    for (int i = 0; !closed; i++) {
      List<TestCluster.Running> members = cluster.all().stream().filter(alive).toList();
      if (members.isEmpty() || !operate(members.get(client % members.size()), random.nextBoolean(), client + "-" + i)) {
        LockSupport.parkNanos(Duration.ofMillis(5).toNanos()); // leaves the CPU to members that restart
      }
    }
  }

  /** A member that stops at this moment may never respond. */
  private static boolean succeeds(CompletableFuture<?> response) {
    return response.handle((_, failure) -> failure == null)
        .completeOnTimeout(false, 2 * TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  /** An operation that fails is not recorded: a write may or may not take effect. */
  private boolean operate(TestCluster.Running at, boolean writes, String value) {
    long began = history.begin();
    CompletableFuture<?> response = writes
        ? at.replica().propose(TestCluster.putCommand(REGISTER, value), TIMEOUT)
        : at.replica().readBarrier(TIMEOUT);
    boolean succeeded = succeeds(response);
    String found = at.applier().value(Bytes.utf8(REGISTER)).map(Bytes::toUtf8).orElse("");
    if (!succeeded || !alive.test(at)) {
      return false;
    }
    if (writes) {
      history.wrote(value, began);
    } else {
      history.read(found, began);
    }
    return true;
  }
}
