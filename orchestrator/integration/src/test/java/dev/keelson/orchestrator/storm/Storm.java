package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.MoreExecutors;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Controllers that see old news and whose requests fail. Each step lets one of them look at one object, or lets the
 * news of one resource through; the test does in between what it likes. Then the failures end, and they must come to
 * an end. Only one thread acts at a time, so a seed replays the same requests.
 */
final class Storm implements AutoCloseable {
  /** Far more than any of them needs to come to rest. */
  private static final int ROUNDS_MAX = 500;

  /** What was ordered and never seen is forgotten after five minutes. */
  private static final Duration LONG = Duration.ofMinutes(6);

  private static final Duration STEP = Duration.ofMillis(20);

  private final SimulatedApi api;
  private final List<ResourceType> held;
  private final Watches watches;
  private final UnreliableApi client;
  private final InformerPool pool;
  private final SplittableRandom random;
  private final List<Function<ControllerContext, Controller>> makers = new ArrayList<>();
  private final List<ManualControlLoop> loops = new ArrayList<>();
  private Informers informers;
  private volatile Duration passed = Duration.ZERO;

  /**
   * Before the storm.
   *
   * @param held resources whose events reach controllers late; those of all others arrive before the next step
   */
  Storm(SimulatedApi api, long seed, ResourceType... held) {
    this.api = api;
    this.held = List.of(held);
    this.watches = new Watches(api);
    this.client = new UnreliableApi(api.admin(), watches, seed);
    this.random = new SplittableRandom(seed);
    this.pool = new InformerPool(client, random.split());
    this.informers = pool.open();
  }

  void run(Function<ControllerContext, Controller> make) throws InterruptedException {
    makers.add(make);
    start(make);
  }

  /** All controllers are gone for so long. Those that come after them remember nothing, and their caches are old. */
  void outage(Duration length) throws InterruptedException {
    var before = informers;
    informers = pool.open();
    loops.clear();
    passed = passed.plus(length);
    for (var make : makers) {
      start(make);
    }
    before.close();
  }

  /** Controllers receive whatever was held back. */
  void deliverAll() throws InterruptedException {
    for (var type : watches.types()) {
      watches.deliver(type);
    }
  }

  Instant now() {
    return api.now().plus(passed);
  }

  private void start(Function<ControllerContext, Controller> make) throws InterruptedException {
    var controller = make.apply(new ControllerContext(
        client, informers, EventRecorder.NONE, this::now, random.split(), MoreExecutors::newDirectExecutorService));
    awaitInformers();
    var loop = new ManualControlLoop(controller, informers);
    controller.watch(loop);
    loops.add(loop);
    awaitInformers();
  }

  int lostCreations() {
    return client.lostCreations();
  }

  /** One thing happens. */
  void step() throws InterruptedException {
    api.pass(STEP);
    for (var type : watches.types()) {
      if (!held.contains(type)) {
        watches.deliver(type);
      }
    }
    if (!held.isEmpty() && random.nextInt(3) == 0) {
      watches.deliver(held.get(random.nextInt(held.size())));
    } else {
      loops.get(random.nextInt(loops.size())).serveAny(random);
      awaitInformers();
    }
  }

  /** The failures are over: whatever controllers want to do is done until it holds; {@code world} does the rest. */
  void calm(String goal, Runnable world, BooleanSupplier holds) throws InterruptedException {
    client.calm();
    for (int round = 0; round < ROUNDS_MAX; round++) {
      api.pass(STEP);
      deliverAll();
      boolean idle = true;
      for (var loop : loops) {
        idle &= !loop.serveAll();
        awaitInformers();
      }
      if (holds.getAsBoolean()) {
        return;
      }
      world.run();
      if (idle) {
        passed = passed.plus(LONG);
        loops.forEach(ManualControlLoop::timeHasPassed);
      }
    }
    assertTrue(holds.getAsBoolean(), () -> "never came to be: " + goal);
  }

  /** A controller may have begun to follow another resource. */
  private void awaitInformers() throws InterruptedException {
    informers.synced().join();
    watches.awaitWatching();
  }

  @Override
  public void close() {
    informers.close();
  }
}
