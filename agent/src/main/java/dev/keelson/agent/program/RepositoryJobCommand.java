package dev.keelson.agent.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.agent.volume.backup.SingleJob;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.serving.log.Logs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * {@code keelson repository-job}: reads a {@link Job} as one line of JSON, runs it, and prints its final state. The end
 * of the input cancels it. Only servers call it.
 */
@Command(name = Job.COMMAND)
public final class RepositoryJobCommand implements Callable<Integer> {
  @Override
  public Integer call() throws IOException, InterruptedException {
    Logs.start("off", List.of(), false);
    var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    var job = RecordJson.parse(String.valueOf(input.readLine()), Job.class);
    var main = Thread.currentThread();
    Threads.startPlatform("input", () -> {
      var _ = input.lines().count();
      main.interrupt();
    });
    // restic's cache can be large, and /tmp is often in memory.
    var scratch = Path.of(System.getenv().getOrDefault("TMPDIR", "/var/tmp"));
    System.out.println(RecordJson.write(SingleJob.run(job, scratch)));
    return 0;
  }
}
