package dev.keelson.orchestrator.operations.backup.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.Causes;
import dev.keelson.base.GoDuration;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.join.Protection;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs the jobs that check and prune append-only repositories on this machine, since no node may delete from them. The
 * code that runs restic is the agent's, so each job gets a process. Calls block.
 */
final class ServerJobs {
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(15);

  private ServerJobs() {}

  /** Whether the repositories at that location are append-only for nodes. */
  static boolean areNeeded(ApiClient client, String base) {
    return S3Url.isS3Url(base) && Protection.APPEND_ONLY_BACKUPS.isOn(client);
  }

  /** Returns the job's results. Throws if it fails, or takes longer than the limit. */
  static Map<String, String> run(Job job, Duration limit) throws IOException, InterruptedException {
    var program = Path.of(System.getProperty("keelson.home", "/usr"), "bin", "keelson");
    var process = new ProcessBuilder(program.toString(), Job.COMMAND).redirectErrorStream(true).start();
    var output = Threads.submit("repository job", () -> new String(process.getInputStream().readAllBytes(), UTF_8));
    // The process cleans up and exits when its input ends, which also happens if this one is killed.
    try (var input = process.getOutputStream()) {
      input.write((RecordJson.write(job) + "\n").getBytes(UTF_8));
      input.flush();
      return results(output.get(limit.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException late) {
      throw new IOException("this server has not finished in " + GoDuration.format(limit)
          + "; raise --backup-volumes-timeout, or leave the claim out", late);
    } catch (ExecutionException unreadable) {
      throw new IOException("failed to read the output of " + program + ": " + Causes.of(unreadable), unreadable);
    } finally {
      if (!process.waitFor(EXIT_TIMEOUT)) {
        process.destroyForcibly();
      }
    }
  }

  /** Java may print notices before the result, which is the last line. */
  private static Map<String, String> results(String output) throws IOException {
    JobState state;
    try {
      state = RecordJson.parse(output.strip().replaceFirst("(?s).*\n", ""), JobState.class);
    } catch (IllegalArgumentException malformed) {
      throw new IOException("this server failed to run restic: " + Agents.printable(output), malformed);
    }
    if (state.state() != JobState.State.DONE) {
      throw new IOException("this server: " + Agents.printable(state.message()));
    }
    return state.results();
  }
}
