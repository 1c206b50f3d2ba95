package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.Causes;
import dev.keelson.base.GoDuration;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.join.Protection;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.status.VersionFindings;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.Inventory;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobState;
import dev.keelson.orchestrator.volume.data.LostSnapshots;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls the volume endpoints of agents through the API server's node proxy. Thread-safe; calls block. */
public record Agents(RestClient client) {
  /** Enough for an agent to restart. Agents cancel a job that is not polled for as long. */
  static final Duration AGENT_TIMEOUT = Duration.ofMinutes(2);

  /** The backups of other volumes wait, so a job on a hanging mount must not last forever. */
  static final Duration STALL_TIMEOUT = Duration.ofHours(6);

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final int TEXT_MAX = 1_000;

  /** Why a request to an agent has no result. The message is meant for the user. */
  abstract static sealed class Failure extends IOException {
    private static final long serialVersionUID = 1;

    Failure(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** The job has failed, or cannot be sent. */
  static final class Refused extends Failure {
    private static final long serialVersionUID = 1;

    /** See {@link LostSnapshots#RESULT}; empty if the job has reported none. */
    final String loss;

    Refused(String message, @Nullable Throwable cause) {
      this(message, cause, "");
    }

    Refused(String message, @Nullable Throwable cause, String loss) {
      super(message, cause);
      this.loss = loss;
    }
  }

  /** The agent did not respond, so the job may or may not be running. */
  static final class NoResponse extends Failure {
    private static final long serialVersionUID = 1;

    NoResponse(String node, RuntimeException cause) {
      super("the agent of node " + node + " does not respond (" + Causes.of(cause) + "); check that it runs", cause);
    }
  }

  /** The agent is of a release without volume jobs. */
  public static final class Outdated extends Failure {
    private static final long serialVersionUID = 1;

    Outdated(String node, Refusal cause) {
      super("node " + node + " does not support volume operations; upgrade the agent of " + node, cause);
    }
  }

  /**
   * Runs a job to its end, also across a restart of the agent.
   *
   * @throws IOException if the job fails, or the node is down
   */
  public JobState run(String node, Job job, Consumer<String> progress) throws IOException, InterruptedException {
    return run(node, job, progress, SystemTime.CLOCK::monotonicNanos);
  }

  /** Runs a job with a time limit. After the limit, the agent cancels the job, because it is no longer polled. */
  public JobState run(String node, Job job, Duration limit, Consumer<String> progress)
      throws IOException, InterruptedException {
    return run(node, job, limit, progress, SystemTime.CLOCK::monotonicNanos);
  }

  JobState run(String node, Job job, Consumer<String> progress, LongSupplier nanos)
      throws IOException, InterruptedException {
    return run(node, job, ChronoUnit.FOREVER.getDuration(), progress, nanos);
  }

  private JobState run(String node, Job job, Duration limit, Consumer<String> progress, LongSupplier nanos)
      throws IOException, InterruptedException {
    long began = nanos.getAsLong();
    long responded = began;
    long advanced = responded;
    var shown = "";
    requireUp(node);
    while (true) {
      var state = awaitResponse(node, job, responded, nanos);
      if (state.state() == JobState.State.DONE) {
        return state;
      }
      responded = nanos.getAsLong();
      if (Duration.ofNanos(responded - began).compareTo(limit) > 0) {
        throw new IOException("node " + node + " has not finished in " + GoDuration.format(limit) + " ("
            + state.message() + "); raise --backup-volumes-timeout, or leave the claim out");
      }
      if (!state.message().isEmpty() && !state.message().equals(shown)) {
        shown = state.message();
        advanced = responded;
        progress.accept(shown);
      } else if (responded - advanced > STALL_TIMEOUT.toNanos()) {
        throw new IOException("node " + node + " has made no progress for " + STALL_TIMEOUT.toHours() + " hours ("
            + shown + "); check its disks and its access to the repository");
      }
    }
  }

  /** Polls until the agent responds, its node is down, or {@link #AGENT_TIMEOUT} has passed since its last response. */
  private JobState awaitResponse(String node, Job job, long responded, LongSupplier nanos)
      throws IOException, InterruptedException {
    var attempts = Wait.forever().every(RETRY_DELAY).start();
    while (true) {
      try {
        return poll(node, job);
      } catch (NoResponse noResponse) {
        if (nanos.getAsLong() - responded > AGENT_TIMEOUT.toNanos()) {
          throw noResponse;
        }
      }
      attempts.awaitNext();
      requireUp(node);
    }
  }

  public Inventory inventory(String node) throws IOException, InterruptedException {
    return call(node, () -> RecordJson.read(client.read(path(node)), Inventory.class));
  }

  /** Whether the agent reports release 0.2.0 or earlier. False if it does not respond. */
  public boolean lacksChecks(String node) throws InterruptedException {
    try {
      return !inventory(node).adoptsAndChecks();
    } catch (IOException failed) {
      return failed instanceof Outdated;
    }
  }

  /** Starts the job unless the agent knows it. Blocks for a second if it is still running; throws if it has failed. */
  JobState poll(String node, Job job) throws Failure, InterruptedException {
    boolean hasSecrets = !job.peer().token().isEmpty() || !job.repository().environment().isEmpty()
        || job.items().stream().anyMatch(item -> !item.password().isEmpty());
    var sent = hasSecrets ? entrust(call(node, () -> client.get(Node.TYPE, ObjectKey.of(node))), job) : job;
    var state =
        call(node, () -> RecordJson.read(client.post(path(node) + "/jobs", RecordJson.write(sent)), JobState.class));
    if (state.state() == JobState.State.FAILED) {
      throw new Refused("node " + node + ": " + printable(state.message()), null,
          state.results().getOrDefault(LostSnapshots.RESULT, ""));
    }
    var results = new HashMap<>(state.results());
    results.computeIfPresent("warning", (_, text) -> printable(text));
    return new JobState(state.state(), printable(state.message()), results);
  }

  /** Returns a job with secrets as this node may have it. Every such job passes here. */
  private Job entrust(Node node, Job job) throws Failure, InterruptedException {
    var name = node.name();
    if (!isVerifiable(node)) {
      throw new Refused(noCertificateError(name), null);
    }
    if (job.repository().environment().isEmpty() || !call(name, () -> Protection.APPEND_ONLY_BACKUPS.isOn(client))) {
      return job;
    }
    if (VersionFindings.ofAgent(node.status().nodeInfo()).filter(release -> release.matches("0\\.[012]\\b.*"))
        .isPresent()) {
      throw new Refused("the agent of node " + name + " is too old for append-only backups; upgrade it", null);
    }
    return call(name, () -> new RepositoryTickets(client, SystemTime.CLOCK).withTicket(job, node));
  }

  /** Truncates and removes control characters: messages quote hook output, and reach annotations and terminals. */
  public static String printable(String text) {
    var cut = text.length() <= TEXT_MAX ? text
        : text.substring(0, TEXT_MAX / 2) + "..." + text.substring(text.length() - TEXT_MAX / 2);
    return cut.replaceAll("[\\p{Cc}\\p{Cs}]+", " ");
  }

  boolean isUp(String node) {
    return !node.isEmpty() && client.find(Node.TYPE, ObjectKey.of(node)).filter(Agents::isUp).isPresent();
  }

  /** After a restore of the cluster, a Node shows the conditions from the backup until its agent is back. */
  public static boolean isUp(Node node) {
    return node.status().isTrue("Ready") && !RestoreNotice.isUnclaimed(node);
  }

  /** Whether the proxy verifies the agent's certificate. Other agents get no passwords or tokens. */
  public static boolean isVerifiable(Node node) {
    return node.annotation(NodeCredentials.VERIFIABLE).equals("true");
  }

  static String noCertificateError(String node) {
    return "node " + node + " has no serving certificate from the cluster's CA; upgrade its agent, or approve its"
        + " request in \"kubectl get csr\"";
  }

  static boolean isTransient(Refusal refusal) {
    return refusal.code() >= 500 || Set.of(401, 409, 429).contains(refusal.code());
  }

  private void requireUp(String node) throws IOException, InterruptedException {
    if (!call(node, () -> isUp(node))) {
      throw new IOException("node " + node + " is not Ready; start it, or restore its volumes on another node");
    }
  }

  private <T> T call(String node, Supplier<T> request) throws Failure, InterruptedException {
    try {
      return request.get();
    } catch (Unreachable unreachable) {
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while waiting for node " + node);
      }
      throw new NoResponse(node, unreachable);
    } catch (Refusal refusal) {
      if (isTransient(refusal)) {
        throw new NoResponse(node, refusal);
      }
      if (refusal.code() != 404 && refusal.code() != 413) {
        throw new Refused("the request to node " + node + " was refused: " + refusal.text(), refusal);
      }
      throw client.find(Node.TYPE, ObjectKey.of(node)).isPresent() ? new Outdated(node, refusal)
          : new Refused("node " + node + " does not exist; restore its volumes on another node", refusal);
    } catch (IllegalArgumentException malformed) {
      throw new Refused("node " + node + " sent a malformed response; run the same release on it", malformed);
    }
  }

  private static String path(String node) {
    return "/api/v1/nodes/" + node + "/proxy/volumes";
  }
}
