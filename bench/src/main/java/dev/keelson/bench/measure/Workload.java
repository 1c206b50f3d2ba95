package dev.keelson.bench.measure;

/** A load on a cluster that can be measured. */
public interface Workload {
  /** Returns the name by which {@code --only} selects it. */
  String name();

  /** Returns its title in tables. */
  String title();

  Outcome run(Target target, Window window) throws InterruptedException;
}
