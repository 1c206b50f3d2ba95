package dev.keelson.api.etcd.member;

import dev.keelson.store.CommitListener;
import dev.keelson.store.Store;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the store's data format into the identity file. After a kill, the new format may be only in the log, and an
 * older release would start and take part in elections before it reached that entry.
 *
 * <p>It blocks the applying thread for one small file, once for each format.
 */
public final class FormatMark implements CommitListener {
  private static final Logger LOG = LoggerFactory.getLogger(FormatMark.class);

  private final Store store;
  private final DataDirectory directory;

  public FormatMark(Store store, DataDirectory directory) {
    this.store = store;
    this.directory = directory;
  }

  @Override
  public void replaced(long revision, long compactedTo) {
    update();
  }

  @Override
  public void formatRaised() {
    LOG.info("the cluster now uses data format {}; releases that cannot read it can no longer run as members",
        store.format());
    update();
  }

  /** Writes the format. Also called at the start, for entries that were replayed before this listener was added. */
  public void update() {
    try {
      directory.raiseFormat(store.format());
    } catch (IOException | DirectoryException failed) {
      // The state and the log still keep older releases out.
      LOG.warn("failed to record the data format in {}; will retry at the next start: {}", directory.path(),
          failed.getMessage());
    }
  }
}
