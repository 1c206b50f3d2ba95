package dev.keelson.orchestrator.flow;

/** Lets a watch give up its seats when it has sent its initial events. */
public final class WatchStart {
  private static final ScopedValue<Runnable> RELEASE = ScopedValue.newInstance();

  private WatchStart() {}

  /** Runs a watch on this thread. {@code release} may run repeatedly. */
  public static void run(Runnable watch, Runnable release) {
    ScopedValue.where(RELEASE, release).run(watch);
  }

  /** Releases the seats of the watch that this thread serves, if any. */
  public static void complete() {
    if (RELEASE.isBound()) {
      RELEASE.get().run();
    }
  }
}
