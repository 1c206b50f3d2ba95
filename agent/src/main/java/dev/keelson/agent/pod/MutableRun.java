package dev.keelson.agent.pod;

import dev.keelson.agent.pod.spec.RunSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A mutable copy of a {@link PodRun} that lives for one call of {@link PodStateMachine}, on the caller's thread. */
final class MutableRun {
  final Instant now;
  final List<Action> actions = new ArrayList<>();
  final List<ContainerRun> containers;
  final Instant startTime;
  RunSpec spec;
  Stage stage;
  List<String> addresses;

  MutableRun(PodRun run, Instant now) {
    this.now = now;
    this.containers = new ArrayList<>(run.containers());
    this.startTime = run.startTime();
    this.spec = run.spec();
    this.stage = run.stage();
    this.addresses = run.addresses();
  }

  Optional<ContainerRun> container(String name) {
    return containers.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** Replaces the container that has the same name. */
  void put(ContainerRun container) {
    containers.replaceAll(each -> each.name().equals(container.name()) ? container : each);
  }

  void event(ContainerRun about, String reason, String message) {
    actions.add(new Action.RecordEvent(false, reason, message, about.spec().fieldPath()));
  }

  void warn(ContainerRun about, String reason, String message) {
    actions.add(new Action.RecordEvent(true, reason, message, about.spec().fieldPath()));
  }

  Step step() {
    return new Step(new PodRun(spec, stage, containers, startTime, addresses), actions);
  }
}
