package dev.keelson.agent.pod;

import dev.keelson.agent.pod.RunState.CreateFailed;
import dev.keelson.agent.pod.RunState.Creating;
import dev.keelson.agent.pod.RunState.ImagePullFailed;
import dev.keelson.agent.pod.RunState.PullingImage;
import dev.keelson.agent.pod.RunState.Running;
import dev.keelson.agent.pod.RunState.Terminated;
import dev.keelson.agent.pod.RunState.Terminating;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Starts one container: pulls its image, starts its process, and evaluates its probes. */
final class ContainerStart {
  private static final String RUN_FAILED = "RunContainerError";
  private static final String HOOK_FAILED = "PostStartHookError";

  /** The retry delay does not grow, because a missing Secret or image may appear at any time. */
  private static final Duration RETRY = Duration.ofSeconds(10);

  /** How long the status shows a failure before it shows the back-off. */
  static final Duration FAILURE_SHOWN = Duration.ofSeconds(2);

  /** The only pull failure that is followed by ImagePullBackOff. */
  static final String PULL_FAILED = "ErrImagePull";

  private static final String NEVER_PULLED = "ErrImageNeverPull";

  private ContainerStart() {}

  /** Begins to start a container that is not running. */
  static void pullImage(MutableRun mutableRun, ContainerRun run) {
    mutableRun.put(run.withState(new PullingImage()));
    mutableRun.actions.add(new Action.PullImage(run.spec()));
  }

  static void pullStarted(MutableRun mutableRun, Signal.PullStarted began) {
    mutableRun.container(began.container()).filter(run -> run.state() instanceof PullingImage)
        .ifPresent(run -> mutableRun.event(run, "Pulling", "Pulling image \"" + run.spec().image() + "\""));
  }

  static void imagePulled(MutableRun mutableRun, Signal.ImagePulled imagePulled) {
    mutableRun.container(imagePulled.container()).filter(run -> run.state() instanceof PullingImage).ifPresent(run -> {
      mutableRun.event(run, "Pulled", Signal.Pull.describe(run.spec().image(), imagePulled.pull()));
      if (StartupSequence.hasCompletedEarlier(mutableRun, run)) {
        markCompleted(mutableRun, run);
      } else {
        mutableRun.put(run.withState(new Creating(Optional.empty())));
        mutableRun.actions.add(new Action.StartContainer(run.spec(),
            run.last().isPresent() ? run.restarts() + 1 : run.restarts()));
      }
    });
  }

  /** Marks an init container as completed. The runtime no longer has it, so its id and times are unknown. */
  private static void markCompleted(MutableRun mutableRun, ContainerRun run) {
    var now = mutableRun.now;
    mutableRun.put(run.afterStart(new Running(now, true, true), new Instance("", run.spec().image(), ""))
        .afterExit(Termination.of(ContainerExit.of(0), now, now, "")).withState(new Terminated()));
  }

  static void pullFailed(MutableRun mutableRun, Signal.PullFailed refused) {
    mutableRun.container(refused.container()).filter(run -> run.state() instanceof PullingImage).ifPresent(run -> {
      boolean pulled = refused.reason().equals(PULL_FAILED);
      var image = refused.volumeImage().orElse(run.spec().image());
      switch (refused.reason()) {
        case PULL_FAILED -> mutableRun.warn(
            run, "Failed", "Failed to pull image \"" + image + "\": " + refused.message());
        case NEVER_PULLED -> mutableRun.warn(run, NEVER_PULLED, refused.message());
        default -> mutableRun.warn(run, "InspectFailed", refused.message());
      }
      mutableRun.warn(run, "Failed", "Error: " + refused.reason());
      var failing = pulled ? delayed(mutableRun, run) : run;
      mutableRun.put(failing.withState(new ImagePullFailed(
          image, refused.reason(), refused.message(), mutableRun.now.plus(pulled ? FAILURE_SHOWN : RETRY))));
    });
  }

  static void startFailed(MutableRun mutableRun, Signal.StartFailed refused) {
    mutableRun.container(refused.container()).filter(run -> run.state() instanceof Creating).ifPresent(run -> {
      if (refused.reason().equals(RUN_FAILED)) {
        mutableRun.event(run, "Created", "Created container: " + run.name());
        var termination = Termination.failedToStart(refused.message(), mutableRun.now,
            refused.instance().map(Instance::id).orElse(""));
        failStart(mutableRun, run.failedToStart(termination, refused.instance()), RUN_FAILED, refused.message());
      } else {
        mutableRun.put(run.withState(new CreateFailed(refused.reason(), refused.message(),
            mutableRun.now.plus(RETRY))));
      }
      mutableRun.warn(run, "Failed", "Error: " + refused.message());
    });
  }

  static void hookBegan(MutableRun mutableRun, String container) {
    mutableRun.container(container).filter(run -> run.state() instanceof Creating)
        .ifPresent(run -> mutableRun.put(run.withState(new Creating(Optional.of(recordStarted(mutableRun, run))))));
  }

  static void hookFailed(MutableRun mutableRun, Signal.PostStartFailed failed) {
    mutableRun.container(failed.container()).filter(run -> run.state() instanceof Creating).ifPresent(run -> {
      recordStarted(mutableRun, run);
      mutableRun.warn(run, "FailedPostStartHook", "PostStartHook failed");
      mutableRun.event(run, "Killing", "FailedPostStartHook");
      var termination = Termination.of(failed.end(), mutableRun.now, mutableRun.now, failed.instance().id());
      failStart(mutableRun, run.failedToStart(termination, Optional.of(failed.instance())), HOOK_FAILED,
          failed.message());
    });
  }

  /** A failed start counts as a start and an exit, and is retried like a crash. */
  private static void failStart(MutableRun mutableRun, ContainerRun ended, String reason, String message) {
    int exitCode = ended.last().orElseThrow().exitCode();
    switch (ended.spec().onExit(exitCode, mutableRun.spec.restartPolicy())) {
      case NONE -> mutableRun.put(ended.withState(new Terminated()));
      case RESTART ->
          mutableRun.put(ended.withState(new CreateFailed(reason, message, mutableRun.now.plus(FAILURE_SHOWN))));
      case RESTART_ALL_CONTAINERS -> RestartAll.begin(mutableRun, ended);
    }
  }

  /** Whether a container that failed to start for this reason had been created. */
  static boolean wasCreated(String reason) {
    return reason.equals(RUN_FAILED) || reason.equals(HOOK_FAILED);
  }

  /** Increases the delay before the next pull. */
  private static ContainerRun delayed(MutableRun mutableRun, ContainerRun run) {
    return run.withBackoffs(run.crashes(), run.failures().at(mutableRun.now).next(mutableRun.now));
  }

  /** A container without a readiness probe is ready as soon as it runs. */
  static void containerStarted(MutableRun mutableRun, Signal.Started began) {
    mutableRun.container(began.container()).filter(run -> run.state() instanceof Creating).ifPresent(run -> {
      var ready = !run.spec().definition().hasReadinessProbe();
      var started = !run.spec().definition().hasStartupProbe();
      mutableRun.put(run.afterStart(new Running(recordStarted(mutableRun, run), started, ready), began.instance()));
    });
  }

  /** Records the events of a start, unless that was done before its postStart hook. Returns when it started. */
  private static Instant recordStarted(MutableRun mutableRun, ContainerRun run) {
    if (run.state() instanceof Creating(var startedAt) && startedAt.isPresent()) {
      return startedAt.get();
    }
    mutableRun.event(run, "Created", "Created container: " + run.name());
    mutableRun.event(run, "Started", "Started container " + run.name());
    return mutableRun.now;
  }

  static void startupProbePassed(MutableRun mutableRun, String container) {
    mutableRun.container(container).ifPresent(run -> {
      if (run.state() instanceof Running live) {
        mutableRun.put(run.withState(new Running(live.startedAt(), true, live.ready())));
      }
    });
  }

  /** Records the result of a readiness probe, also for a container that is being stopped. */
  static void probed(MutableRun mutableRun, Signal.Probed probed) {
    mutableRun.container(probed.container()).ifPresent(run -> {
      if (run.state() instanceof Running live) {
        mutableRun.put(run.withState(probed(live, probed.ready())));
      } else if (run.state() instanceof Terminating(var was, var killAt, var afterExit)) {
        mutableRun.put(run.withState(new Terminating(probed(was, probed.ready()), killAt, afterExit)));
      }
    });
  }

  private static Running probed(Running live, boolean ready) {
    return new Running(live.startedAt(), live.started(), ready);
  }
}
