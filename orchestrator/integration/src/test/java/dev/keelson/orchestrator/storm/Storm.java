package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.Metadata;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Controllers that see old news and whose requests fail. Each step lets one of them look at one object, or lets the
 * news of one resource through; the test does in between what it likes. Then the failures end, and they must come to
 * an end.
 */
final class Storm implements AutoCloseable {
  /** Far more than any of them needs to come to rest. */
  private static final int ROUNDS_MAX = 500;

  /** What was ordered and never seen is forgotten after five minutes. */
  private static final Duration LONG = Duration.ofMinutes(6);

  private final LiveApi api;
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
   * @param held resources of which controllers hear late
   */
  Storm(LiveApi api, long seed, ResourceType... held) {
    this.api = api;
    this.held = List.of(held);
    this.watches = new Watches(Set.of(held));
    this.client = new UnreliableApi(api.admin(), watches, seed);
    this.random = new SplittableRandom(seed);
    this.pool = new InformerPool(client, random.split());
    this.informers = pool.open();
  }

  void run(Function<ControllerContext, Controller> make) {
    makers.add(make);
    start(make);
  }

  /** All controllers are gone for so long. Those that come after them remember nothing, and what they hear is old. */
  void outage(Duration length) {
    var before = informers;
    informers = pool.open();
    loops.clear();
    passed = passed.plus(length);
    makers.forEach(this::start);
    before.close();
  }

  /** Whatever was held back is heard. */
  void deliverAll() throws InterruptedException {
    for (var type : held) {
      bring(type);
    }
  }

  Instant now() {
    return Clock.systemUTC().instant().plus(passed);
  }

  private void start(Function<ControllerContext, Controller> make) {
    var context = new ControllerContext(client, informers, EventRecorder.NONE, this::now, random.split());
    var controller = make.apply(context);
    var loop = new ManualControlLoop(controller, informers);
    controller.watch(loop);
    loops.add(loop);
  }

  int lostCreations() {
    return client.lostCreations();
  }

  /** One thing happens. */
  void step() throws InterruptedException {
    informers.synced().join();
    if (!held.isEmpty() && random.nextInt(3) == 0) {
      bring(held.get(random.nextInt(held.size())));
    } else {
      loops.get(random.nextInt(loops.size())).serveAny(random);
    }
  }

  /** The failures are over: whatever controllers want to do is done until it holds; {@code world} does the rest. */
  void calm(String goal, Runnable world, BooleanSupplier holds) throws InterruptedException {
    client.calm();
    watches.release();
    for (int round = 0; round < ROUNDS_MAX; round++) {
      deliverAll();
      boolean idle = true;
      for (var loop : loops) {
        idle &= !loop.serveAll();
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

  private void bring(ResourceType type) throws InterruptedException {
    var stored = versions(api.admin().list(type, Selection.ALL).items());
    watches.letThrough(type, () -> versions(informers.of(type).all()).equals(stored));
  }

  private static Map<String, String> versions(List<ObjectNode> objects) {
    return objects.stream().collect(Collectors.toMap(Metadata::uid, Metadata::resourceVersion));
  }

  @Override
  public void close() {
    informers.close();
  }
}
