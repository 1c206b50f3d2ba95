package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Follows the transfer of a volume for a command. The message of an {@link IOException} is meant for the user. */
record TransferWatch(ApiClient client, String volume, Consumer<String> progress) {
  private static final Duration POLL = Duration.ofMillis(250);

  /** Waits for the end, and throws if the transfer has failed or keeps failing. */
  void awaitEnd() throws IOException, InterruptedException {
    var result = until(Transfer::isFinished).orElseThrow(() -> new IOException(new TransferEvents(client)
        .failure(volume).orElse("volume " + volume + " or its transfer was deleted; check \"keelson volumes\"")));
    if (result.status() instanceof Transfer.Failed(var cause)) {
      throw new IOException(cause);
    }
  }

  /** Waits only for the copying, and throws if it fails. Pods decide how long the later phases take. */
  void awaitCopy() throws IOException, InterruptedException {
    var state = until(transfer -> transfer.phase() != Phase.COPYING);
    if (state.isEmpty() || state.get().status() instanceof Transfer.Failed) {
      awaitEnd();
    }
  }

  /** Polls until the transfer satisfies the predicate; empty if the volume or its annotation is gone. */
  Optional<Transfer> until(Predicate<Transfer> isReached) throws IOException, InterruptedException {
    var polls = new Polls();
    var _ = Wait.forever().every(POLL).until(() -> polls.hasReached(isReached));
    return Optional.ofNullable(polls.last);
  }

  /** Remembers what the polls of one wait have read, and when. */
  private final class Polls {
    private long responded = SystemTime.CLOCK.monotonicNanos();
    private long changed = responded;
    private @Nullable Transfer last;

    boolean hasReached(Predicate<Transfer> isReached) throws IOException {
      try {
        var shown = last;
        var now = TransferState.read(client, volume).map(TransferState::transfer).orElse(null);
        if (now != null && shown != null && !now.id().equals(shown.id())) {
          throw new IOException("another command has taken over volume " + volume + "; check \"keelson volumes\"");
        }
        last = now;
        if (now == null || isReached.test(now)) {
          return true;
        }
        responded = SystemTime.CLOCK.monotonicNanos();
        if (!now.equals(shown)) {
          changed = responded;
          progress.accept(describe(now));
        } else if (responded - changed > Agents.AGENT_TIMEOUT.toNanos()) {
          requireNoError(now);
        }
      } catch (Unreachable | Refusal failed) {
        if ((failed instanceof Refusal refusal && !Agents.isTransient(refusal))
            || SystemTime.CLOCK.monotonicNanos() - responded > Agents.AGENT_TIMEOUT.toNanos()) {
          throw new IOException("failed to read volume " + volume + " (" + failed.getMessage()
              + "); the servers continue, so repeat the command to see the result", failed);
        }
      }
      return false;
    }
  }

  /** Throws for a lasting error. The driver retries forever, but a command must exit. */
  private static void requireNoError(Transfer transfer) throws IOException {
    switch (transfer.status()) {
      case Transfer.Retrying(var cause) -> throw new IOException(cause);
      case Transfer.Failed(var cause) ->
          throw new IOException(cause + "; the changes are still being undone, see \"keelson volumes\"");
      case Transfer.Working _, Transfer.Waiting _, Transfer.Prepared _, Transfer.Succeeded _ -> { }
    }
  }

  private static String describe(Transfer transfer) {
    var detail = transfer.message().isEmpty() ? "" : ": " + transfer.message();
    return switch (transfer.phase()) {
      case COPYING -> "copying to node " + transfer.target() + detail;
      case STOPPING -> "stopping the pods and completing the copy" + detail;
      case COMMITTED -> "switching to the new copy" + detail;
      case RELEASING, DONE -> "starting the pods and cleaning up" + detail;
      case ABORTING, FAILED -> "undoing the changes";
    };
  }
}
