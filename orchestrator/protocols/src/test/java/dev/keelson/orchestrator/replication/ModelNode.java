package dev.keelson.orchestrator.replication;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.volume.data.Replicas;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A machine in the simulation: its disk, its device, one pod, and an agent that advances in small steps. */
final class ModelNode {
  final String name;
  final Set<Circumstance> verdicts = EnumSet.noneOf(Circumstance.class);
  @Nullable ModelDisk files;
  @Nullable ModelDevice device;
  boolean isOn = true;
  /** A paused machine does nothing, and keeps all state. */
  boolean isPaused;
  /** The kernel of a machine with a stalled agent keeps working. */
  boolean isAgentStalled;
  boolean reachesStore = true;
  Pod pod = Pod.NONE;

  private final ReplicationSimulation world;
  /** What is left of the current step, and of the action in the background. The agent may die between two parts. */
  private final ArrayDeque<Runnable> foreground = new ArrayDeque<>();
  private final ArrayDeque<Runnable> background = new ArrayDeque<>();
  private @Nullable Replicas known;
  private int request;
  private boolean awaitsResponse;
  private boolean isServing;
  private long grownBytes;
  private Replicas.Size allocated = Replicas.NONE.size();

  enum Pod { NONE, WAITING, RUNNING }

  ModelNode(String name, ReplicationSimulation world) {
    this.name = name;
    this.world = world;
  }

  boolean runs() {
    return isOn && !isPaused;
  }

  void refresh() {
    if (reachesStore && !awaitsResponse) {
      known = world.store.read();
    }
  }

  void restartAgent() {
    foreground.clear();
    background.clear();
    giveUpRequest();
    isServing = false;
    grownBytes = 0;
    allocated = Replicas.NONE.size();
  }

  void giveUpRequest() {
    request++;
    awaitsResponse = false;
    known = null;
  }

  void cutPower() {
    Optional.ofNullable(device).ifPresent(ModelDevice::losePower);
    device = null;
    isOn = false;
    isPaused = false;
    pod = Pod.NONE;
    verdicts.clear();
    restartAgent();
  }

  void stopPod() {
    pod = Pod.NONE;
    Optional.ofNullable(device).ifPresent(ModelDevice::forgetWriter);
  }

  void runPod() {
    if (pod == Pod.WAITING && isServing && background.isEmpty() && !isAgentStalled) {
      pod = Pod.RUNNING;
    } else if (pod == Pod.RUNNING) {
      assertTrue(device != null && device.isMounted, () -> "the volume was unmounted under the pod on " + name);
      requireNonNull(device).write();
    }
  }

  void runBackground() {
    if (!isAgentStalled && !background.isEmpty() && (device == null || !device.blocks())) {
      background.remove().run();
    }
  }

  void runAgent() {
    if (isAgentStalled || awaitsResponse) {
      return;
    }
    if (!foreground.isEmpty()) {
      foreground.remove().run();
    } else if (known == null) {
      refresh();
    } else {
      decide(new ReplicaPlan(name, known, observe(), circumstances(), Instant.EPOCH));
    }
  }

  private void decide(ReplicaPlan plan) {
    var step = world.fault.distort(plan.next(), plan);
    isServing = plan.isServing() && step.action() != Action.UNMOUNT && background.isEmpty();
    if (!step.isIdle()) {
      world.log(name + " " + step.action() + step.write().map(write -> " " + write.roles()).orElse(""));
    }
    Runnable act = () -> (step.action().mayBlock() ? background : foreground).addAll(parts(step.action(), plan));
    if (step.write().isEmpty()) {
      act.run();
    } else if (reachesStore) {
      awaitsResponse = true;
      int own = request;
      world.store.onTheirWay.add(new ModelStore.Write(name, step.write().get(), stored -> {
        if (own == request && reachesStore) {
          awaitsResponse = false;
          known = stored.orElse(null);
          stored.ifPresent(_ -> act.run());
        }
      }));
    }
  }

  private LocalCopy observe() {
    var stored = files == null ? LocalCopy.Stored.ABSENT
        : new LocalCopy.Stored(true, files.endpoint, files.bytes, files.wasAttached, files.writesAlone);
    return new LocalCopy(stored, Optional.ofNullable(device)
        .map(each -> new LocalCopy.Device(each.files.endpoint, each.peer, each.state(), each.isMounted)));
  }

  private Set<Circumstance> circumstances() {
    var found = EnumSet.noneOf(Circumstance.class);
    found.addAll(verdicts);
    if (pod != Pod.NONE) {
      found.add(Circumstance.WANTED);
    }
    if (pod == Pod.RUNNING) {
      found.add(Circumstance.USED);
    }
    if (!background.isEmpty()) {
      found.add(Circumstance.BUSY);
    }
    if (allocated.equals(requireNonNull(known).size())) {
      found.add(Circumstance.ALLOCATED);
    }
    if (grownBytes == requireNonNull(known).size().imageBytes()) {
      found.add(Circumstance.GROWN);
    }
    return found;
  }

  private List<Runnable> parts(Action action, ReplicaPlan plan) {
    long bytes = plan.replicas().size().imageBytes();
    Runnable permit = () -> files().writesAlone = true;
    return switch (action) {
      case NONE -> List.of();
      case CREATE -> List.of(() -> files = new ModelDisk(world.newEndpoint(), bytes));
      case ADOPT, FORCE_PROMOTE -> throw new AssertionError(action + " needs an administrator");
      case DELETE, SET_ASIDE -> List.of(() -> files = null);
      case ATTACH -> List.of(() -> files().wasAttached = true,
          () -> device = new ModelDevice(files(), world::newId, world::acknowledge));
      case DETACH -> List.of(() -> device().demote(), () -> device().disconnect(), () -> device = null);
      case CONNECT, CONNECT_AS_OUTDATED -> List.of(() -> device().connect(
          plan.replicas().peerOf(name).orElseThrow().endpoint(), action == Action.CONNECT_AS_OUTDATED));
      case DISCONNECT -> List.of(() -> device().disconnect());
      case SKIP_FIRST_SYNC -> List.of(() -> device().skipFirstSync());
      case PROMOTE -> List.of(() -> device().promote());
      case PROMOTE_ALONE -> List.of(permit, () -> device().promote());
      case RESUME_ALONE -> List.of(permit, () -> device().resume());
      case END_ALONE -> List.of(() -> files().writesAlone = false);
      case MOUNT -> List.of(() -> device().isMounted = device().state().isPrimary());
      case UNMOUNT -> List.of(() -> device().isMounted &= pod == Pod.RUNNING);
      case DEMOTE -> List.of(() -> device().demote());
      case CUT_OFF -> List.of(() -> device().disconnect(), () -> device().loseDisk(), this::killPod,
          () -> device().resume());
      case TURN_AWAY -> List.of(this::stopPod);
      case GROW_IMAGE -> List.of(() -> files().bytes = bytes, () -> allocated = plan.replicas().size());
      case GROW_FILE_SYSTEM -> List.of(() -> grownBytes = bytes);
    };
  }

  private void killPod() {
    if (pod == Pod.RUNNING && world.fault != PlantedFault.SPARE_PODS) {
      stopPod();
    }
  }

  private ModelDisk files() {
    return requireNonNull(files);
  }

  private ModelDevice device() {
    return requireNonNull(device);
  }
}
