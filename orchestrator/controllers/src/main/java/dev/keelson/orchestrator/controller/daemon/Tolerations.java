package dev.keelson.orchestrator.controller.daemon;

import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Taint;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import dev.keelson.orchestrator.types.core.v1.Toleration;
import dev.keelson.orchestrator.types.core.v1.TolerationOperator;
import java.util.ArrayList;
import java.util.List;

/** The tolerations of a daemon set's pods: those of the template, and those for the node condition taints. */
record Tolerations(List<Toleration> all) {
  private static final String PREFIX = "node.kubernetes.io/";
  private static final List<String> NOT_EVICTED_BY = List.of("not-ready", "unreachable");
  private static final List<String> SCHEDULED_DESPITE =
      List.of("disk-pressure", "memory-pressure", "pid-pressure", "unschedulable");

  static Tolerations of(DaemonSet set) {
    var spec = set.spec().template().spec();
    var all = new ArrayList<Toleration>();
    spec.tolerations().forEach(toleration -> all.add(toleration.copy()));
    NOT_EVICTED_BY.forEach(taintName -> add(all, taintName, TaintEffect.NO_EXECUTE));
    SCHEDULED_DESPITE.forEach(taintName -> add(all, taintName, TaintEffect.NO_SCHEDULE));
    if (spec.hostNetwork()) {
      add(all, "network-unavailable", TaintEffect.NO_SCHEDULE);
    }
    return new Tolerations(all);
  }

  private static void add(List<Toleration> all, String taintName, TaintEffect effect) {
    var toleration = Toleration.empty()
        .setKey(PREFIX + taintName).setOperator(TolerationOperator.EXISTS).setEffect(effect);
    if (!all.contains(toleration)) {
      all.add(toleration);
    }
  }

  /** Whether all taints of the node that have this effect are tolerated. */
  boolean allow(Node node, TaintEffect effect) {
    return node.spec().taints().stream()
        .filter(taint -> taint.effect() == effect)
        .allMatch(taint -> all.stream().anyMatch(toleration -> tolerates(toleration, taint)));
  }

  private static boolean tolerates(Toleration toleration, Taint taint) {
    var key = toleration.key();
    var effect = toleration.effect();
    boolean keyAndEffectMatch = (key.isEmpty() || key.equals(taint.key()))
        && (effect == TaintEffect.UNSET || effect == taint.effect());
    return keyAndEffectMatch
        && (toleration.operator() == TolerationOperator.EXISTS || toleration.value().equals(taint.value()));
  }
}
