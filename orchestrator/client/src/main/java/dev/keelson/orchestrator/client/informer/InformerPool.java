package dev.keelson.orchestrator.client.informer;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator.SplittableGenerator;

/** Shares the informers of a process, so that controllers and scheduler use the same indexes. Thread-safe. */
public final class InformerPool {
  private final ApiClient client;
  private final SplittableGenerator random;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<ResourceType, Informer> byType = new HashMap<>();
  private final Set<PooledInformers> users = new HashSet<>();

  /** Informers start on first use. The client needs permission to list and watch every requested resource. */
  public InformerPool(ApiClient client, SplittableGenerator random) {
    this.client = client;
    this.random = random;
  }

  /** Returns a new user's handle on the pool. */
  public Informers open() {
    var informers = new PooledInformers(this);
    lock.lock();
    try {
      users.add(informers);
    } finally {
      lock.unlock();
    }
    return informers;
  }

  Informer of(PooledInformers user, ResourceType type) {
    lock.lock();
    try {
      var informer = byType.computeIfAbsent(type, _ -> {
        var trimming = new Trimming(type);
        return Informer.start(client, type, Selection.ALL, random.split(), trimming, trimming::keepsWhole);
      });
      user.use(informer);
      return informer;
    } finally {
      lock.unlock();
    }
  }

  /** Releases one informer, and stops it if it has no other user. */
  void release(PooledInformers user, ResourceType type) {
    lock.lock();
    try {
      var informer = byType.get(type);
      if (informer != null) {
        user.drop(informer);
        if (users.stream().noneMatch(other -> other.uses(informer))) {
          byType.remove(type);
          informer.close();
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /** Removes a user, and stops all informers if it was the last. */
  void release(PooledInformers user) {
    lock.lock();
    try {
      users.remove(user);
      if (users.isEmpty()) {
        byType.values().forEach(Informer::close);
        byType.clear();
      }
    } finally {
      lock.unlock();
    }
  }
}
