package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Next;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out what the {@link TransferPlan} of one move or restore decides. Only the transfer's worker uses it. */
final class TransferSteps {
  /** How long a step waits for an agent or a pod. */
  static final Duration PAUSE = Duration.ofMillis(250);

  private static final Logger LOG = LoggerFactory.getLogger(TransferSteps.class);
  private static final Duration PROGRESS_PERIOD = Duration.ofSeconds(5);

  private final RestClient client;
  private final String volume;
  private final InstantSource clock;
  private final Instant began;
  private final Agents agents;
  private final TransferJobs jobs;
  private final TransferSecret secret;
  private Instant reported = Instant.EPOCH;

  TransferSteps(RestClient client, String volume, String id, InstantSource clock) {
    this.client = client;
    this.volume = volume;
    this.clock = clock;
    this.began = clock.instant();
    this.agents = new Agents(client);
    this.secret = new TransferSecret(client, id);
    this.jobs = new TransferJobs(agents, secret, clock);
  }

  /** Takes one step. After any exception, the caller must try again. */
  Next step() throws InterruptedException {
    var state = TransferState.read(client, volume).orElse(null);
    if (state == null || !state.transfer().id().equals(secret.id()) || state.transfer().isFinished()) {
      secret.delete();
      return Next.done();
    }
    var transfer = state.transfer();
    var plan = new TransferPlan(state.group(), agents.isUp(transfer.source()),
        new RestoreNotice(client).isRestoredSince(transfer.version()), Duration.between(began, clock.instant()));
    try {
      var decision = plan.withoutTasks();
      return act(state, plan, decision.isPresent() ? decision.get() : plan.decide(perform(state, plan.tasks())));
    } catch (Refusal refusal) { // the write was refused, for example by an admission policy
      return act(state, plan, plan.decide(refusedOrRethrow(refusal)));
    }
  }

  private static Outcome refusedOrRethrow(Refusal refusal) {
    if (Agents.isTransient(refusal)) {
      throw refusal;
    }
    return new Outcome.Refused(String.valueOf(refusal.getMessage()));
  }

  private Outcome perform(TransferState state, List<TransferTask> tasks) throws InterruptedException {
    var result = Outcome.DONE;
    for (var task : tasks) {
      Outcome outcome;
      try {
        outcome = perform(state, task);
      } catch (Refusal refusal) {
        outcome = refusedOrRethrow(refusal);
      } catch (UserError unusable) {
        outcome = new Outcome.Refused(String.valueOf(unusable.getMessage()));
      }
      result = result instanceof Outcome.Done ? outcome : result;
      if (!(outcome instanceof Outcome.Done) && !(task instanceof TransferTask.RecreatePods)) {
        break;
      }
    }
    return result;
  }

  private Outcome perform(TransferState state, TransferTask task) throws InterruptedException {
    var pods = new ClaimPods(client, state.claim());
    return switch (task) {
      case TransferTask.Run(var node, var job) -> jobs.run(state, node, job);
      case TransferTask.CleanUp(var node, var job) -> jobs.cleanUp(state, node, job);
      case TransferTask.CreateClaim _ -> NewClaim.ensure(state, secret.require().labels());
      case TransferTask.SelectNode _ -> selectNode(state);
      case TransferTask.StopPods which -> pods.stop(secret, which, state.transfer().target());
      case TransferTask.RecreatePods _ -> pods.recreate(secret);
    };
  }

  private Outcome selectNode(TransferState state) {
    client.find(PersistentVolumeClaim.TYPE, state.claim()).filter(claim -> claim.spec().volumeName().equals(volume))
        .map(PersistentVolumeClaim::copy).ifPresent(claim -> {
          VolumeAnnotations.put(claim, VolumeAnnotations.SELECTED_NODE, state.transfer().target());
          client.update(PersistentVolumeClaim.TYPE, claim);
        });
    return Outcome.DONE;
  }

  private Next act(TransferState state, TransferPlan plan, TransferPlan.Decision decision) {
    switch (decision) {
      case TransferPlan.Wait(var progress) -> report(state, progress);
      case TransferPlan.Hold(var next) -> state.store(next);
      case TransferPlan.Advance(var next) -> state.store(next);
      case TransferPlan.Commit(var path) -> state.commit(path);
      case TransferPlan.Abort(var cause) -> state.abort(plan.group(), cause);
      case TransferPlan.Retry(var next, var cause) -> {
        LOG.warn("Failed to continue the transfer of volume {}; will retry: {}", volume, cause);
        state.store(next);
        return Next.retry();
      }
      case TransferPlan.Finish(var last) -> finish(state, last);
    }
    boolean waits = decision instanceof TransferPlan.Wait || decision instanceof TransferPlan.Hold;
    return waits ? Next.after(PAUSE) : Next.now();
  }

  private void report(TransferState state, String progress) {
    var now = clock.instant();
    if (!progress.isEmpty() && Duration.between(reported, now).abs().compareTo(PROGRESS_PERIOD) >= 0) {
      reported = now;
      state.store(state.transfer().with(new Transfer.Working(progress)));
    }
  }

  private void finish(TransferState state, Transfer last) {
    if (last.phase() == Phase.DONE) {
      new TransferEvents(client).succeeded(state, last.message(), clock.instant());
    } else {
      new TransferEvents(client).failed(state, clock.instant());
    }
    secret.delete();
    if (last.phase() == Phase.FAILED && last.newClaim()) {
      NewClaim.delete(state);
    }
    state.store(last);
  }
}
