package dev.keelson.agent.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.pod.spec.ContainerRole;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Whatever a runtime answers, and in whatever order: a pod stays in order, comes up once the runtime behaves, and is
 * removed when it is deleted.
 */
final class PodMachinePropertiesTest {
  private static final List<String> POLICIES = List.of("Always", "OnFailure", "Never");
  private static final List<String> REFUSALS =
      List.of("CreateContainerConfigError", "CreateContainerError", "RunContainerError");
  private static final String RESTARTS_ALL = ", 'restartPolicyRules': [{'action': 'RestartAllContainers',"
      + " 'exitCodes': {'operator': 'In', 'values': [1, 2, 128]}}]";
  private static final int RECREATING = 3;
  private static final int STEPS = 60;
  private static final int STEPS_TO_END_MAX = 20;

  /** Each container may have the longest delay before it, one after another. */
  private static final int STEPS_TO_HEAL_MAX = 40;

  @Property(tries = 400)
  void a_pod_stays_in_order_and_a_deleted_one_ends(@ForAll long seed) {
    var random = new Random(seed);
    var story = Story.of(spec(random, POLICIES.get(random.nextInt(3)), random.nextInt(4) == 0));
    var open = new ArrayList<String>();
    for (int i = 0; i < STEPS; i++) {
      var before = story.run();
      disturb(story, open, random);
      if (random.nextInt(200) == 0) {
        story.receives(new Signal.PodRejected("Evicted", "no room"));
      }
      check(before, story.run());
    }
    story.deleted(random.nextInt(3));
    for (int i = 0; i < STEPS_TO_END_MAX && !story.run().isRemovable(); i++) {
      answerAll(story, open);
    }
    assertTrue(story.run().isRemovable(), () -> "never ends: " + story.run());
    assertTrue(List.of(PodPhase.SUCCEEDED, PodPhase.FAILED).contains(story.run().phase()));
    assertEquals(Optional.empty(), story.run().wakeAt());
  }

  @Property(tries = 200)
  void a_pod_that_restarts_comes_up_once_all_is_well(@ForAll long seed) {
    var random = new Random(seed);
    var story = Story.of(spec(random, "Always", false));
    var open = new ArrayList<String>();
    for (int i = 0; i < STEPS; i++) {
      disturb(story, open, random);
    }
    for (int i = 0; i < STEPS_TO_HEAL_MAX && !story.condition("Ready").equals("True"); i++) {
      answerAll(story, open);
      story.run().containers().stream().filter(ContainerRun::isAlive).forEach(each -> behave(story, each.name()));
      story.after(RetryDelay.LONGEST.toSeconds());
    }
    assertEquals("True", story.condition("Ready"), () -> story.run().toString());
    assertEquals(PodPhase.RUNNING, story.run().phase());
  }

  private static String spec(RandomGenerator random, String policy, boolean mortal) {
    var inits = new ArrayList<String>();
    for (int i = random.nextInt(3); i > 0; i--) {
      inits.add("{'name': 'i%d', 'image': 'a'%s}".formatted(i,
          random.nextBoolean() ? ", 'restartPolicy': 'Always', 'startupProbe': {}" : ""));
    }
    return ("{'restartPolicy': '%s', %s 'initContainers': [%s], 'ephemeralContainers': [%s], 'containers': ["
        + "{'name': 'c', 'lifecycle': {'postStart': {}}}, {'name': 'd', 'readinessProbe': {}, 'startupProbe': {}%s}]}")
        .formatted(policy, mortal ? "'activeDeadlineSeconds': 100," : "",
            String.join(",", inits), random.nextInt(4) == 0 ? "{'name': 'e'}" : "",
            random.nextInt(3) == 0 ? RESTARTS_ALL : "");
  }

  private static void disturb(Story story, List<String> open, RandomGenerator random) {
    open.addAll(story.asked);
    story.asked.clear();
    var names = story.run().containers().stream().map(each -> each.spec().name()).toList();
    var name = names.get(random.nextInt(names.size()));
    switch (random.nextInt(14)) {
      case 0 -> story.after(random.nextInt(40));
      case 1 -> story.exits(name, random.nextInt(3));
      case 2 -> story.receives(new Signal.PullFailed(name, "ErrImagePull", "no"));
      case 3 -> story.receives(new Signal.StartFailed(name, REFUSALS.get(random.nextInt(REFUSALS.size())), "no"));
      case 4 -> story.receives(new Signal.Probed(name, random.nextBoolean()));
      case 5 -> story.receives(new Signal.StartupProbePassed(name));
      case 6 -> story.receives(new Signal.ProbeFailed(name, "liveness", "no", random.nextBoolean()
          ? Optional.of(Duration.ofSeconds(2)) : Optional.empty()));
      case 7 -> {
        if (random.nextInt(5) == 0) {
          story.receives(new Signal.SandboxLost());
        }
      }
      case 8 -> story.receives(random.nextBoolean() ? new Signal.ImageFound(name, "other")
          : new Signal.PostStartFailed(name, "no", new Instance("id", "image", "digest"), ContainerExit.of(1)));
      default -> {
        if (!open.isEmpty()) {
          answer(story, open.remove(random.nextInt(open.size())));
        }
      }
    }
  }

  private static void answerAll(Story story, List<String> open) {
    open.addAll(story.asked);
    story.asked.clear();
    var now = List.copyOf(open);
    open.clear();
    now.forEach(each -> answer(story, each));
  }

  private static void answer(Story story, String asked) {
    var words = asked.split(" ", -1);
    switch (words[0]) {
      case "prepare" -> story.sandboxed();
      case "fetch" -> story.receives(new Signal.ImagePulled(words[1], Optional.empty()));
      case "begin" -> begin(story, words[1]);
      case "clear" -> story.cleared();
      case "kill" -> story.exits(words[1], 137);
      case "halt" -> story.exits(words[1], 143);
      default -> { }
    }
  }

  private static void begin(Story story, String name) {
    story.receives(new Signal.Started(name, new Instance("id", "image", "digest")));
    behave(story, name);
  }

  /** It does what is expected of it. */
  private static void behave(Story story, String name) {
    story.receives(new Signal.StartupProbePassed(name)).receives(new Signal.Probed(name, true));
    if (story.run().initContainers().anyMatch(each -> each.name().equals(name) && each.hasRole(ContainerRole.INIT))) {
      story.exits(name, 0);
    }
  }

  private static void check(PodRun before, PodRun after) {
    boolean renewed = after.stage() instanceof Stage.Preparing && rank(before.stage()) <= RECREATING;
    boolean restarted = after.spec().mayRestartAll() && rank(before.stage()) <= RECREATING
        && !(before.stage() instanceof Stage.RecreatingSandbox);
    assertTrue(renewed || restarted || rank(after.stage()) >= rank(before.stage()),
        () -> before + " -> " + after);
    if (before.hasEnded()) {
      assertTrue(after.hasEnded() && before.containers().equals(after.containers()), () -> before + " -> " + after);
    }
    for (int i = 0; i < after.containers().size(); i++) {
      assertTrue(after.containers().get(i).restarts() >= before.containers().get(i).restarts());
    }
    boolean quiet = after.hasEnded() || after.stage() instanceof Stage.Preparing;
    assertTrue(!quiet || after.containers().stream().noneMatch(ContainerRun::isAlive), after::toString);
    assertTrue(after.containers().stream().noneMatch(each -> each.isReady() && !each.isStarted()), after::toString);
    assertTrue(after.hasEnded() || after.stage() instanceof Stage.Stopping || isWaitingForSomething(after),
        () -> "nothing will ever happen to " + after);
  }

  /** For an answer, for time to pass, or for a container to end. */
  private static boolean isWaitingForSomething(PodRun run) {
    return run.stage() instanceof Stage.Preparing || run.wakeAt().isPresent() || run.containers().stream()
        .anyMatch(each -> each.isAlive() || each.state() instanceof RunState.PullingImage
            || each.state() instanceof RunState.Creating);
  }

  private static int rank(Stage stage) {
    return switch (stage) {
      case Stage.Preparing _ -> 0;
      case Stage.Initializing _ -> 1;
      case Stage.Initialized _ -> 2;
      case Stage.Restarting _, Stage.RecreatingSandbox _ -> RECREATING;
      case Stage.Suspended _, Stage.Stopping _ -> 4;
      case Stage.Ended _ -> 5;
    };
  }
}
