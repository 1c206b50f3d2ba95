package dev.keelson.localcluster.kubectl;

import dev.keelson.base.UserError;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The kind of object that {@code kubectl run} created before version 1.18. */
record Generator(Kind kind, String apiVersion) {
  enum Kind {
    DEPLOYMENT("Deployment", "Always"),
    REPLICATION_CONTROLLER("ReplicationController", "Always"),
    JOB("Job", "Never", "OnFailure"),
    CRON_JOB("CronJob", "OnFailure", "Never"),
    POD("Pod", "Always", "OnFailure", "Never");

    final String kindName;
    /** The default comes first. */
    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    final List<String> restartPolicies;

    Kind(String kindName, String... restartPolicies) {
      this.kindName = kindName;
      this.restartPolicies = List.of(restartPolicies);
    }

    boolean hasReplicas() {
      return this == DEPLOYMENT || this == REPLICATION_CONTROLLER;
    }
  }

  private static final Map<String, Generator> BY_NAME = Map.of(
      "deployment/apps.v1", new Generator(Kind.DEPLOYMENT, "apps/v1"),
      "deployment/apps.v1beta1", new Generator(Kind.DEPLOYMENT, "apps/v1beta1"),
      "deployment/v1beta1", new Generator(Kind.DEPLOYMENT, "extensions/v1beta1"),
      "job/v1", new Generator(Kind.JOB, "batch/v1"),
      "cronjob/v1", new Generator(Kind.CRON_JOB, "batch/v1"),
      "cronjob/v1beta1", new Generator(Kind.CRON_JOB, "batch/v1beta1"),
      "run/v1", new Generator(Kind.REPLICATION_CONTROLLER, "v1"),
      "run-pod/v1", new Generator(Kind.POD, "v1"));

  /** Selects the generator from the flags, and rejects flags that contradict it. */
  static Generator of(Arguments line) {
    var name = line.value("generator").orElseGet(() -> impliedName(line));
    var generator = BY_NAME.get(name);
    if (generator == null) {
      throw new UserError("--generator=" + name + " is not known: use one of "
          + String.join(", ", new TreeSet<>(BY_NAME.keySet())));
    }
    generator.check(line);
    return generator;
  }

  /** An interactive run gets a Pod, because only the real {@code kubectl run} can attach to what it creates. */
  private static String impliedName(Arguments line) {
    if (line.value("schedule").isPresent()) {
      return "cronjob/v1";
    }
    var restart = line.value("restart").orElse("Always");
    if (restart.equals("Never") || isInteractive(line)) {
      return "run-pod/v1";
    }
    return restart.equals("OnFailure") ? "job/v1" : "deployment/apps.v1";
  }

  private static boolean isInteractive(Arguments line) {
    return line.isOn("rm") || line.isOn("attach") || (line.isOn("stdin") && !line.has("attach"));
  }

  private void check(Arguments line) {
    if (!kind.restartPolicies.contains(restartPolicy(line))) {
      throw new UserError("--restart=" + restartPolicy(line) + " is not valid for a " + kind.kindName + ": use "
          + String.join(" or ", kind.restartPolicies));
    }
    if (kind != Kind.POD && isInteractive(line)) {
      throw new UserError("cannot attach to a " + kind.kindName + ": leave out --stdin, --attach and --rm, and use"
          + " \"kubectl exec\" once its pod is running");
    }
    if (!kind.hasReplicas() && !line.value("replicas").orElse("1").equals("1")) {
      throw new UserError("the other flags select a " + kind.kindName + ", which has no replicas: leave out --replicas,"
          + " or leave out --restart, --schedule, --generator, --stdin, --attach and --rm to get a Deployment");
    }
    if ((kind == Kind.CRON_JOB) != line.value("schedule").isPresent()) {
      throw new UserError(kind == Kind.CRON_JOB ? "a CronJob needs a schedule: add one, such as --schedule='0 * * * *'"
          : "a " + kind.kindName + " has no schedule: leave out --schedule or --generator");
    }
  }

  String restartPolicy(Arguments line) {
    return line.value("restart").orElse(kind.restartPolicies.getFirst());
  }
}
