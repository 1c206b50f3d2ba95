package dev.keelson.orchestrator.client.queue;

import java.time.Duration;

/** Is notified of what happens to keys, while the queue's lock is held, so it must return immediately. */
public interface QueueObserver {
  QueueObserver NONE = new QueueObserver() {
    @Override
    public void added() {}

    @Override
    public void delayed() {}

    @Override
    public void taken(Duration waited) {}

    @Override
    public void done(Duration worked) {}
  };

  /** A key wants work that had not wanted it. */
  void added();

  /** A key is to come back later. */
  void delayed();

  void taken(Duration waited);

  void done(Duration worked);
}
