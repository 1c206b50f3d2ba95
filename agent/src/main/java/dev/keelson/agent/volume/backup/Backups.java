package dev.keelson.agent.volume.backup;

import dev.keelson.agent.linux.Removal;
import dev.keelson.agent.volume.home.Homes;
import dev.keelson.agent.volume.jail.Jail;
import dev.keelson.orchestrator.volume.data.Item;
import dev.keelson.orchestrator.volume.data.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The jobs that use restic. They block, an interrupt cancels them, and only one may run at a time. */
public final class Backups {
  private static final Logger LOG = LoggerFactory.getLogger(Backups.class);

  private final Settings settings;
  private final Homes homes;
  private final Jail jail;
  private final Pause pause;
  private final Clones clones;
  private final Path cache;

  /**
   * The agent's settings for backups.
   *
   * @param state a directory for the journal and restic's cache
   * @param bandwidth bytes per second to and from a repository; 0 for no limit
   */
  public record Settings(Path state, long bandwidth, Duration pauseLimit) {}

  public Backups(Settings settings, Homes homes, Jail jail, PodControl pods) {
    this.settings = settings;
    this.homes = homes;
    this.jail = jail;
    this.pause = new Pause(settings.state().resolve("pause.json"), settings.pauseLimit(), homes.gate(), pods);
    this.clones = new Clones(homes.directory().resolve(".clones"), jail);
    this.cache = settings.state().resolve("cache");
  }

  /** After a kill during a backup: thaws the pods, runs their post hooks, and deletes temporary files. */
  public void recover() throws IOException, InterruptedException {
    pause.recover();
    cleanUp();
  }

  /** Returns the snapshot of each volume, all of one moment, with {@code pauseMillis} and perhaps {@code warning}. */
  public Map<String, String> backup(Job job, Consumer<String> progress) throws IOException, InterruptedException {
    recover();
    var backups = new ArrayList<VolumeBackup>();
    try {
      var results = save(job, backups, progress);
      forgetOthers(backups, results.values());
      return results;
    } catch (IOException failed) {
      forgetOthers(backups, List.of());
      throw failed;
    } finally {
      cleanUp();
    }
  }

  private Map<String, String> save(Job job, List<VolumeBackup> backups, Consumer<String> progress)
      throws IOException, InterruptedException {
    var warnings = new TreeSet<String>();
    var volumes = homes.directory();
    Files.createDirectories(settings.state());
    var fileSystems = new ArrayList<>(List.of(settings.state(), volumes, volumes.resolveSibling(".")));
    for (var item : job.items()) {
      var restic = restic(job, item);
      var data = homes.open(homes.home(item.volume()), item.sized());
      fileSystems.add(data);
      var cgroups = pause.cgroups(item.volume());
      backups.add(new VolumeBackup(item, data, restic, clones, Changes.begin(data, cgroups), progress));
      backups.getLast().beforePause();
      if (restic.directory().isPresent() && device(restic.directory().get()).equals(device(volumes))) {
        warnings.add(job.repository().base() + " is on the same file system as the volumes; copy it to another machine,"
            + " or use a shared mount or S3");
      }
    }
    progress.accept("pausing the pods");
    var paused = pause.run(job.items().stream().map(Item::volume).toList(), fileSystems, warnings::add, () -> {
      for (var backup : backups) {
        backup.duringPause();
      }
    });
    var results = new LinkedHashMap<String, String>();
    for (var backup : backups) {
      results.put(backup.volume(), backup.afterPause());
    }
    results.put("pauseMillis", Long.toString(paused.toMillis()));
    if (!warnings.isEmpty()) {
      results.put("warning", String.join("; ", warnings));
    }
    return results;
  }

  private static Object device(Path path) throws IOException {
    return Files.getAttribute(path, "unix:dev");
  }

  /** A snapshot that stays is not in the catalog, and only takes space. */
  private static void forgetOthers(List<VolumeBackup> backups, Collection<String> good) throws InterruptedException {
    for (var backup : backups) {
      try {
        backup.keepOnly(good);
      } catch (IOException failed) {
        LOG.warn("Failed to forget an intermediate snapshot of volume {}: {}", backup.volume(), failed.getMessage());
      }
    }
  }

  /** Removes snapshots and the data that only they use. Those that are gone already are ignored. */
  public void forget(Job job) throws IOException, InterruptedException {
    try {
      for (var item : job.items()) {
        var restic = restic(job, item);
        restic.forget(restic.existing(item.snapshots()).orElse(List.of()), true);
      }
    } finally {
      cleanUp();
    }
  }

  /** Fills an empty directory, and returns the snapshot that it used. The caller watches the disk, and syncs it. */
  public String restore(Job job, Path data, Consumer<String> progress) throws IOException, InterruptedException {
    var item = job.items().getFirst();
    var title = "restoring " + item.volume();
    progress.accept(title);
    try {
      return restic(job, item).restore(item.snapshots(), data, done -> progress.accept(title + ": " + done));
    } finally {
      cleanUp();
    }
  }

  private Restic restic(Job job, Item item) throws IOException {
    return new Restic(jail, cache, settings.bandwidth(), job.repository(), item);
  }

  private void cleanUp() {
    try {
      clones.deleteAll();
      Removal.tree(cache);
    } catch (IOException failed) {
      LOG.warn("Failed to delete the temporary files of a backup; will retry at the next: {}", failed.toString());
    }
  }
}
