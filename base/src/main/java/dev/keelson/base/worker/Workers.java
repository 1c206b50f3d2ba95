package dev.keelson.base.worker;

import dev.keelson.base.time.SystemTime;
import dev.keelson.base.time.Time;

/**
 * Creates workers, and gives them their clock and their threads. A class that takes this as a parameter can be tested
 * with {@code SteppedWorkers}, which has a manual clock and no threads.
 */
public class Workers {
  public static final Workers SYSTEM = new Workers(SystemTime.CLOCK);

  private final Time clock;

  /** Runs the turns of one worker. */
  interface Driver {
    void start();

    /** Whether the calling thread is the one that runs the turns. */
    boolean isCurrent();

    void interrupt();
  }

  Workers(Time clock) {
    this.clock = clock;
  }

  /** The name is that of the thread, and the label of the metrics, so it must be a constant. */
  public WorkerBuilder named(String name) {
    return new WorkerBuilder(this, name);
  }

  public Time clock() {
    return clock;
  }

  Driver driver(Worker worker, String name, boolean platform) {
    var thread = (platform ? Thread.ofPlatform().daemon() : Thread.ofVirtual()).name(name).unstarted(worker::run);
    return new Driver() {
      @Override
      public void start() {
        thread.start();
      }

      @Override
      public boolean isCurrent() {
        return Thread.currentThread().equals(thread);
      }

      @Override
      public void interrupt() {
        if (!isCurrent()) {
          thread.interrupt();
        }
      }
    };
  }
}
