package dev.keelson.agent.runtime.container;

import dev.keelson.agent.admission.GroupsPolicy;
import dev.keelson.agent.device.CdiSpecs;
import dev.keelson.agent.device.DeviceFailure;
import dev.keelson.agent.device.plugin.AllocationFailure;
import dev.keelson.agent.fencing.FencingFailure;
import dev.keelson.agent.pod.ContainerExit;
import dev.keelson.agent.pod.ContainerUser;
import dev.keelson.agent.pod.Instance;
import dev.keelson.agent.pod.Termination;
import dev.keelson.agent.pod.environment.Addresses;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.hook.HookFailure;
import dev.keelson.agent.runtime.config.ContainerRequest;
import dev.keelson.agent.runtime.config.Labels;
import dev.keelson.agent.runtime.config.Namespaces;
import dev.keelson.agent.runtime.config.PluginEdits;
import dev.keelson.agent.runtime.config.SandboxConfig;
import dev.keelson.agent.runtime.config.SecurityOptions;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.ContainerState;
import dev.keelson.agent.runtime.cri.proto.ContainerStatus;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.agent.runtime.gc.LogLinks;
import dev.keelson.agent.volume.VolumeFailure;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops containers, and reports how they exited. Keeps no state; blocks the calling pod thread. */
public final class ContainerOperations {
  private static final Logger LOG = LoggerFactory.getLogger(ContainerOperations.class);

  /** The least time between SIGTERM and SIGKILL (kubelet's minimumGracePeriodInSeconds). */
  private static final Duration GRACE_MIN = Duration.ofSeconds(2);

  private static final ContainerExit UNKNOWN = new ContainerExit(Termination.KILLED, "ContainerStatusUnknown",
      "The container could not be located when the pod was terminated", Instant.EPOCH, Instant.EPOCH);

  private final PodDependencies podDependencies;
  private final RuntimeSettings settings;
  private final PodFiles files;
  private final RecursiveMounts recursiveMounts;
  private final InstantSource clock;
  private final Retries retries;

  public ContainerOperations(PodDependencies podDependencies, RuntimeSettings settings, InstantSource clock) {
    this.clock = clock;
    this.retries = new Retries(clock);
    this.podDependencies = podDependencies;
    this.settings = settings;
    this.files = new PodFiles(settings);
    this.recursiveMounts = new RecursiveMounts(podDependencies.cri());
  }

  /**
   * A container that was started. If its postStart hook failed, the caller has to stop it.
   *
   * @param startedAt the time before the hook; the initial delays of probes count from then
   */
  public record Started(String id, Instance instance, Instant startedAt, Optional<String> hookFailure) {}

  /** The container could not be started; {@code reason} is for its status. */
  public static final class StartFailure extends Exception {
    private final String reason;
    private final transient @Nullable Instance instance;

    public StartFailure(String reason, String message) {
      this(reason, message, null);
    }

    private StartFailure(String reason, String message, @Nullable Instance instance) {
      super(message);
      this.reason = reason;
      this.instance = instance;
    }

    /** Present if the container was created, and its process could not be started. */
    public Optional<Instance> instance() {
      return Optional.ofNullable(instance);
    }

    public String reason() {
      return reason;
    }

    public String text() {
      return String.valueOf(getMessage());
    }
  }

  /**
   * Creates and starts a container, and runs its postStart hook.
   *
   * @param target the container whose PID namespace it joins
   * @param starting receives the container's id before the postStart hook runs
   */
  public Started createAndStart(Pod pod, Container container, int attempt, Sandbox sandbox, Optional<String> target,
      Consumer<String> starting) throws StartFailure, InterruptedException {
    try {
      podDependencies.fence().require(pod, podDependencies.cgroups().directory(pod));
    } catch (FencingFailure failed) {
      throw new StartFailure(failed.reason(), failed.text());
    }
    var image = image(container);
    var id = create(new CreateContext(pod, attempt, sandbox, target), container, image);
    var instance = instance(id, container, image);
    start(id, instance);
    var startedAt = clock.instant();
    linkLog(pod, container.name(), id, attempt, sandbox);
    starting.accept(id);
    try {
      podDependencies.hooks().postStart(pod, container, id, sandbox.address());
    } catch (HookFailure failed) {
      return new Started(id, instance, startedAt, Optional.of(String.valueOf(failed.getMessage())));
    }
    return new Started(id, instance, startedAt, Optional.empty());
  }

  private void linkLog(Pod pod, String container, String id, int attempt, Sandbox sandbox) {
    var log = Path.of(sandbox.config().getLogDirectory(), ContainerRequest.logPath(container, attempt));
    try {
      LogLinks.of(settings.logs()).add(pod, container, id, log);
    } catch (IOException failed) {
      LOG.atWarn().addKeyValue("log", log).log(
          "Failed to create the symlink by which log collectors find this log: {}", failed.toString());
    }
  }

  private void start(String id, Instance instance) throws StartFailure, InterruptedException {
    try {
      podDependencies.cri().containers().start(id);
    } catch (CriFailure failed) {
      if (failed.isTransient() && wasStarted(id)) {
        return;
      }
      remove(id);
      // An unreachable runtime has tried nothing, so this must not count as a start and an exit.
      throw failed.isTransient() ? new StartFailure("CreateContainerError", failed.text())
          : new StartFailure("RunContainerError", failed.text(), instance);
    }
  }

  /**
   * Whether the container was started although the request for it failed; it may have exited since. False if the
   * runtime does not respond.
   */
  private boolean wasStarted(String id) throws InterruptedException {
    var state = new AtomicReference<>(ContainerState.CONTAINER_CREATED);
    try {
      retries.untilSuccess("get the status of container " + id,
          () -> state.set(podDependencies.cri().containers().status(id).getState()));
    } catch (CriFailure logged) {
      return false;
    }
    return state.get() != ContainerState.CONTAINER_CREATED;
  }

  /** Adopts a container that an earlier agent started. */
  public Started adopt(Container container, String id) throws StartFailure {
    return new Started(id, instance(id, container, image(container)), clock.instant(), Optional.empty());
  }

  private Image image(Container container) throws StartFailure {
    var name = container.image();
    try {
      return podDependencies.cri().images().find(name)
          .orElseThrow(() -> new StartFailure("CreateContainerError", "image \"" + name + "\" is no longer present"));
    } catch (CriFailure failed) {
      throw new StartFailure("CreateContainerError", failed.text());
    }
  }

  private record CreateContext(Pod pod, int attempt, Sandbox sandbox, Optional<String> target) {}

  private String create(CreateContext context, Container container, Image image) throws StartFailure,
      InterruptedException {
    var pod = context.pod();
    var sandbox = context.sandbox();
    require(pod.uid(), sandbox.config().getMetadata().getUid());
    try {
      var addresses = new Addresses(sandbox.addresses(), settings.nodeAddresses());
      requireGroupsPolicy(pod);
      var volumes = podDependencies.volumes();
      var own = podDependencies.environment().of(pod, container, addresses, volumes.envFiles(pod));
      var edits = new PluginEdits(podDependencies.pluginDevices().beforeStart(pod, container.name()));
      var environment = edits.environment(own);
      var mounts = new ArrayList<>(new ImageMounts(podDependencies.cri()).resolve(
          recursiveMounts.resolve(volumes.mounts(pod, container, environment), container, sandbox.id())));
      mounts.addAll(files.mounts(pod, container, context.attempt(), sandbox.addresses()));
      var request = new ContainerRequest(pod, container, context.attempt(), image.getId(), environment, mounts);
      var config = request.config(
          SecurityOptions.of(Namespaces.of(pod.spec(), sandbox.config(), context.target()), pod, container, image,
              settings.seccompDefault()),
          podDependencies.cgroups().resources(pod, container, settings.memoryBytes()));
      var withDevices = new CdiDevices(podDependencies.cri(), CdiSpecs.DEFAULT)
          .add(edits.cdiNames(podDependencies.devices().cdiNames(pod, container)),
              edits.applyTo(ContainerRequest.withBlockDevices(config, volumes.devices(pod, container))));
      return podDependencies.cri().containers()
          .create(sandbox.id(), withDevices, SandboxConfig.withCurrentPrivilege(sandbox.config(), pod));
    } catch (ConfigFailure | AllocationFailure | DeviceFailure | VolumeFailure failed) {
      throw new StartFailure("CreateContainerConfigError", String.valueOf(failed.getMessage()));
    } catch (CriFailure failed) {
      removeDuplicate(context, container.name());
      throw new StartFailure("CreateContainerError", failed.text());
    } catch (IOException failed) {
      throw new StartFailure("CreateContainerError", failed.toString());
    }
  }

  /** Admission checks this too, but not for a pod that ran before the runtime or the agent was replaced. */
  private void requireGroupsPolicy(Pod pod) throws ConfigFailure, CriFailure {
    if (GroupsPolicy.isStrict(pod) && !new RuntimeState(podDependencies.cri().status()).hasGroupsPolicy()) {
      throw new ConfigFailure(GroupsPolicy.UNSUPPORTED);
    }
  }

  /** Removes a container that was created although the request failed, because the next attempt needs its name. */
  private void removeDuplicate(CreateContext context, String name) throws InterruptedException {
    var uid = context.pod().uid();
    try {
      for (var each : podDependencies.cri().containers().list()) {
        if (each.getLabelsMap().getOrDefault(Labels.POD_UID, "").equals(uid)
            && each.getMetadata().getName().equals(name) && each.getMetadata().getAttempt() == context.attempt()) {
          remove(each.getId());
        }
      }
    } catch (CriFailure ignored) {
      // The next attempt fails on the name too, and removes it then.
    }
  }

  private Instance instance(String id, Container container, Image image) {
    var digest = image.getRepoDigestsList().stream().findFirst().orElse(image.getId());
    var name = image.getRepoTagsList().stream().findFirst().orElse(container.image());
    var status = statusIfKnown(id);
    var user = Optional.of(status.getUser().getLinux()).filter(_ -> status.getUser().hasLinux())
        .map(linux -> new ContainerUser(linux.getUid(), linux.getGid(), linux.getSupplementalGroupsList()));
    return new Instance(
        settings.runtimeName() + "://" + id, name, digest, RecursiveMounts.werePossible(container, status), user);
  }

  /** Returns an empty status after a failure, because its details are not worth failing a start. */
  private ContainerStatus statusIfKnown(String id) {
    try {
      return podDependencies.cri().containers().status(id);
    } catch (CriFailure unknown) {
      return ContainerStatus.getDefaultInstance();
    }
  }

  /** Runs the preStop hook, then stops the container even if the hook failed. Returns when it has exited. */
  public void stopWithHook(Pod pod, Container container, String id, String address, Duration grace,
      Consumer<HookFailure> hookFailed) throws CriFailure, InterruptedException {
    var begun = clock.instant();
    stopWithoutHook(id, preStop(pod, container, id, address, grace, hookFailed) ? left(grace, begun) : grace);
  }

  /** Runs the container's preStop hook for at most {@code grace}; returns whether there was one to run. */
  public boolean preStop(Pod pod, Container container, String id, String address, Duration grace,
      Consumer<HookFailure> hookFailed) throws InterruptedException {
    if (!grace.isPositive() || !container.lifecycle().hasPreStop() || !mayBeRunning(id)) {
      return false;
    }
    try {
      podDependencies.hooks().preStop(pod, container, id, address, grace);
    } catch (HookFailure failed) {
      hookFailed.accept(failed);
    }
    return true;
  }

  /** Stops a container whose preStop hook was begun earlier. Returns when it has exited. */
  public void stopAfterHook(CountDownLatch hook, String id, Duration grace) throws CriFailure, InterruptedException {
    var begun = clock.instant();
    stopWithoutHook(id, hook.await(grace.toMillis(), TimeUnit.MILLISECONDS) ? left(grace, begun) : Duration.ZERO);
  }

  private Duration left(Duration grace, Instant begun) {
    return grace.minus(Duration.between(begun, clock.instant()));
  }

  /** Guards the preStop hook: after a reboot no process runs, and the pod's address may belong to another pod. */
  private boolean mayBeRunning(String id) {
    try {
      return podDependencies.cri().containers().status(id).getState() == ContainerState.CONTAINER_RUNNING;
    } catch (CriFailure failed) {
      return !failed.isNotFound();
    }
  }

  /** Stops a container without its preStop hook. Returns when it has exited. */
  public void stopWithoutHook(String id, Duration grace) throws CriFailure, InterruptedException {
    // The runtime counts whole seconds, and a container must not get less time than it was promised.
    var time = grace.compareTo(GRACE_MIN) < 0 ? GRACE_MIN : grace.plusMillis(999).truncatedTo(ChronoUnit.SECONDS);
    retries.untilSuccess("stop container " + id, () -> podDependencies.cri().containers().stop(id, time));
  }

  /** Sends SIGKILL at once. Returns when it has exited. */
  public void kill(String id) throws CriFailure, InterruptedException {
    retries.untilSuccess("kill container " + id, () -> podDependencies.cri().containers().stop(id, Duration.ZERO));
  }

  /** Returns how a container exited that was started; empty while it runs. */
  public Optional<ContainerExit> exitStatus(Pod pod, Container container, String id) throws CriFailure {
    ContainerStatus status;
    try {
      status = podDependencies.cri().containers().status(id);
    } catch (CriFailure failed) {
      if (failed.isNotFound()) {
        return Optional.of(UNKNOWN);
      }
      throw failed;
    }
    require(container.name(), status.getMetadata().getName());
    return switch (status.getState()) {
      case CONTAINER_EXITED -> Optional.of(new ContainerExit(status.getExitCode(), reason(pod, status),
          files.terminationMessage(pod, container, status), time(status.getStartedAt()), time(status.getFinishedAt())));
      case CONTAINER_UNKNOWN -> {
        // Its state is unknown, so it is killed, as by kubelet; the next check will find it terminated.
        podDependencies.cri().containers().stop(id, Duration.ZERO);
        yield Optional.empty();
      }
      // It was started, but the runtime's record of that did not survive a power cut.
      case CONTAINER_CREATED -> Optional.of(UNKNOWN);
      default -> Optional.empty();
    };
  }

  /** Returns how a stopped container exited, and removes it. Its log stays. */
  public ContainerExit collectExit(Pod pod, Container container, String id) throws CriFailure, InterruptedException {
    var end = new AtomicReference<>(UNKNOWN);
    retries.untilSuccess("get the status of container " + id, () -> exitStatus(pod, container, id).ifPresent(end::set));
    remove(id);
    return end.get();
  }

  /** Guards against a mix-up of ids, which would use another pod's sandbox or report another container's exit. */
  private static void require(String expected, String actual) {
    if (!expected.equals(actual)) {
      throw new IllegalStateException("expected " + expected + " from the container runtime, but got " + actual);
    }
  }

  private String reason(Pod pod, ContainerStatus status) {
    boolean oomKilled = status.getExitCode() == Termination.KILLED
        && podDependencies.cgroups().wasOomKilled(pod, status.getMetadata().getName(), status.getId());
    return oomKilled || status.getReason().equals("OOMKilled") ? "OOMKilled" : "";
  }

  private static Instant time(long nanos) {
    return Instant.EPOCH.plusNanos(Math.max(0, nanos));
  }

  /** Removes a container that has exited. Its log stays. */
  public void remove(String id) throws InterruptedException {
    try {
      retries.untilSuccess("remove container " + id, () -> podDependencies.cri().containers().remove(id));
    } catch (CriFailure logged) {
      // Garbage collection removes it later, or it goes with its sandbox.
    }
  }
}
