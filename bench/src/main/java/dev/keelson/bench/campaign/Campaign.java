package dev.keelson.bench.campaign;

import dev.keelson.bench.campaign.judge.Judge;
import dev.keelson.bench.campaign.judge.Limits;
import dev.keelson.bench.campaign.judge.Verdict;
import dev.keelson.bench.campaign.judge.Violation;
import dev.keelson.bench.campaign.plan.Plan;
import dev.keelson.bench.campaign.record.RecordFiles;
import dev.keelson.bench.campaign.record.Records;
import dev.keelson.bench.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Runs a fault campaign: installs a cluster, plays the plan, removes the machines, and judges the records.
 *
 * @param directory a directory to create for the records; it is deleted if the run passes
 */
public record Campaign(Plan plan, Limits limits, Path deb, Path directory, Report report) {
  /** Returns whether all rules were checked and have held. */
  public boolean run() throws IOException, InterruptedException {
    var machines = new Machines(Files.createDirectory(directory).toAbsolutePath().resolve("machines"));
    var files = new RecordFiles(Files.createDirectories(machines.share().resolve("records")));
    var kept = directory.resolve("records");
    files.append("plan.txt", plan.toString().strip());
    if (plan.witness()) {
      files.append(RecordFiles.WITNESS, "m3");
    }
    boolean isComplete = false;
    try (var _ = new Teardown(machines, files.directory(), kept, report.progress())) {
      play(machines, files);
      isComplete = true;
    } catch (IOException failed) {
      report.progress().accept("The campaign could not be completed: " + failed.getMessage());
    } catch (InterruptedException _) {
      report.progress().accept("Interrupted. The records so far are in " + kept);
      return false;
    }
    if (judge(kept, limits, report) && isComplete) {
      Machines.run(Machines.TIMEOUT, List.of("rm", "-r", "--", directory.toString())).check();
      return true;
    }
    report.document().accept("The plan, the records and the journals are in " + kept);
    return false;
  }

  /** Prints the verdict on the records of a run, and returns whether the run has passed. */
  public static boolean judge(Path directory, Limits limits, Report report) {
    var records = new RecordFiles(directory).read();
    var violations = Judge.judge(records, limits);
    report.document().accept(Verdict.text(records, violations));
    return violations.stream().noneMatch(Violation::failsTheRun);
  }

  private void play(Machines machines, RecordFiles files) throws IOException, InterruptedException {
    var progress = new Progress(files, report.progress());
    new Installation(machines, progress, System.getenv()).install(deb, plan);
    var writer = new ApiWriter(machines, files);
    try (var observers = new Observers(machines, files)) {
      observers.start(writer, Records.nodes(plan.witness()));
      new Episodes(plan, limits, machines, progress, observers).play();
    }
    writer.recordStoredKeys();
    files.append("events.txt", machines.kubectl(Duration.ofSeconds(30), "get", "events", "--all-namespaces",
        "--sort-by=.lastTimestamp", "--output=custom-columns=FIRST:.firstTimestamp,LAST:.lastTimestamp,"
            + "OBJECT:.involvedObject.name,REASON:.reason,MESSAGE:.message").out());
  }
}
