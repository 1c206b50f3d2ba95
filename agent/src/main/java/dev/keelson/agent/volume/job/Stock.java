package dev.keelson.agent.volume.job;

import dev.keelson.agent.volume.ClaimUsage;
import dev.keelson.agent.volume.home.Homes;
import dev.keelson.orchestrator.volume.data.Inventory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Lists and measures the data on this node. It reads the disk only on request. */
final class Stock {
  private static final Duration WAIT_MAX = Duration.ofSeconds(2);

  private final Copies copies;
  private final ClaimUsage usage;
  private final AtomicReference<Optional<Thread>> measuring = new AtomicReference<>(Optional.empty());
  /** Known from the API, because the content of a plain home can imitate a sized one. */
  private final Set<String> sized = ConcurrentHashMap.newKeySet();

  Stock(Copies copies, InstantSource clock) {
    this.copies = copies;
    this.usage = new ClaimUsage(clock,
        task -> measuring.set(Optional.of(Thread.ofPlatform().name("volume usage").daemon().start(task))));
  }

  void setSized(String volume, boolean isSized) {
    if (isSized) {
      sized.add(volume);
    } else {
      sized.remove(volume);
    }
  }

  Inventory inventory() throws IOException, InterruptedException {
    var volumes = new HashMap<Path, String>();
    copies.volumes().forEach(name -> volumes.put(Homes.data(copies.homes().home(name), sized.contains(name)), name));
    var _ = usage.of(volumes.keySet());
    var thread = measuring.get();
    if (thread.isPresent()) {
      var _ = thread.get().join(WAIT_MAX);
    }
    var known = usage.of(volumes.keySet());
    var used = new TreeMap<String, Long>();
    // Sealed data is not lost, and must not be restored as missing.
    copies.spares().stream().filter(spare -> spare.role() == Spare.Role.HELD)
        .forEach(spare -> used.put(spare.volume(), -1L));
    volumes.forEach((data, name) -> used.put(name, known.containsKey(data) ? known.get(data).bytes() : -1));
    return new Inventory(used, copies.replaced());
  }
}
