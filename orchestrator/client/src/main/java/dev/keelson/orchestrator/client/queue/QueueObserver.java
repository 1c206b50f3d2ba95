package dev.keelson.orchestrator.client.queue;

import java.time.Duration;

/** Observes a work queue. It is called under the queue's lock, so it must return immediately. */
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

  /** A key that was not queued has been added. */
  void added();

  /** A key has been added with a delay. */
  void delayed();

  void taken(Duration waited);

  void done(Duration worked);
}
