package dev.keelson.serving.memory;

/**
 * Decides when a process returns memory, from a sample of its heap in every period. A process is idle when it has
 * allocated little for two periods. Only the worker "footprint" uses it.
 */
final class IdlePlan {
  /** In a larger old generation, a full collection pauses for too long to be run without need. */
  private static final long COLLECTED_BYTES_MAX = 256 << 20;

  /** The pause grows with the live data, and half a second can make followers start an election. */
  private static final long LIVE_BYTES_MAX = 128 << 20;

  /** On a machine whose cores are oversubscribed, a pause of 40 ms has taken two seconds. */
  private static final double PRESSURE_PERCENT_MAX = 50;

  /** Less is not worth a pause or a pass over eden. */
  private static final long GAIN_BYTES_MIN = 2 << 20;

  private static final int IDLE_PERIODS = 2;

  /** The fewest periods between two passes over eden, which bounds their CPU time. */
  private static final int RELEASE_PERIODS = 4;

  /** The periods between collections if the old generation has hardly grown. It may still hold new garbage. */
  private static final int COLLECT_PERIODS = 60;

  enum Step {
    NONE,
    /** Return the pages of eden and of malloc. */
    RELEASE,
    /** Run a full collection first. */
    COLLECT
  }

  /**
   * @param allocated bytes since the start of the process, without those of the steps
   * @param old used bytes of the old generation
   * @param eden the capacity of eden in bytes
   * @param live bytes of the old generation after the last full collection; 0 before the first
   * @param pressurePercent the share of the last ten seconds in which a thread on this machine waited for a core
   */
  record Sample(long allocated, long old, long eden, long live, double pressurePercent) {}

  private final long idleBytes;
  private long allocated;
  private long allocatedAtRelease;
  private long oldAtCollection;
  private boolean worked = true;
  private long idlePeriods;
  private long sinceRelease = RELEASE_PERIODS;
  private long sinceCollection = COLLECT_PERIODS;

  /** @param idleBytes the most that an idle process allocates in a period */
  IdlePlan(long idleBytes) {
    this.idleBytes = idleBytes;
  }

  Step next(Sample now) {
    long inPeriod = now.allocated() - allocated;
    allocated = now.allocated();
    sinceRelease++;
    sinceCollection++;
    worked |= inPeriod > idleBytes;
    idlePeriods = inPeriod > idleBytes ? 0 : idlePeriods + 1;
    if (idlePeriods < IDLE_PERIODS) {
      return Step.NONE;
    }
    boolean grown = now.old() - oldAtCollection >= Math.max(GAIN_BYTES_MIN, oldAtCollection / 4);
    boolean pauseIsShort = now.old() < COLLECTED_BYTES_MAX && now.live() < LIVE_BYTES_MAX
        && now.pressurePercent() <= PRESSURE_PERCENT_MAX;
    if (pauseIsShort && (grown || (worked && sinceCollection >= COLLECT_PERIODS))) {
      return Step.COLLECT;
    }
    boolean touched = allocated - allocatedAtRelease >= Math.max(GAIN_BYTES_MIN, now.eden() / 8);
    boolean edenRefillsSlowly = inPeriod * RELEASE_PERIODS < now.eden();
    return touched && edenRefillsSlowly && sinceRelease >= RELEASE_PERIODS ? Step.RELEASE : Step.NONE;
  }

  void done(Step step, Sample after) {
    allocatedAtRelease = allocated;
    sinceRelease = 0;
    if (step == Step.COLLECT) {
      oldAtCollection = after.live();
      sinceCollection = 0;
      worked = false;
    }
  }
}
