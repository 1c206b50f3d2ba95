package dev.keelson.etcdctl.v3.recipe;

import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.process.ExitStatus;
import dev.keelson.etcdctl.process.Program;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.kv.RangeReport;
import dev.keelson.etcdctl.v3.session.Session;
import dev.keelson.etcdctl.v3.session.Words;
import java.util.List;
import java.util.function.Supplier;

/** {@code lock}: holds a lock while a command runs, or until SIGINT or SIGTERM. */
final class LockCommand {
  private static final String CANCELED = "context canceled";

  private LockCommand() {}

  static void run(Session session) throws InterruptedException {
    if (session.words().isEmpty()) {
      throw Failure.badArguments("lock takes a lock name argument and an optional command to execute");
    }
    try {
      lock(session, session.words().getFirst(), session.words().subList(1, session.words().size()));
    } catch (RpcException refused) {
      throw Failure.error(ErrorText.of(refused.status()));
    }
  }

  private static void lock(Session session, String name, List<String> command)
      throws RpcException, InterruptedException {
    var candidacy = new Candidacy(session, name, session.arguments().number("ttl"));
    if (command.isEmpty()) {
      hold(session, candidacy, "", "session expired");
      return;
    }
    var exitStatus = session.handover().status();
    if (exitStatus.isPresent()) {
      execute(candidacy, () -> new ExitStatus(exitStatus.getAsInt()));
      return;
    }
    long revision;
    try (var _ = Signals.install(session.terminal())) {
      var own = candidacy.acquire("");
      revision = candidacy.uncontended().orElse(own).getHeader().getRevision();
    } catch (InterruptedException signal) {
      release(candidacy);
      throw Failure.error(CANCELED);
    }
    execute(candidacy, new Program(command, session.terminal()).withoutInput()
        .defaultVariable("ETCD_LOCK_KEY", Words.text(candidacy.key()))
        .defaultVariable("ETCD_LOCK_REV", Long.toString(revision))::run);
  }

  /**
   * Acquires and prints our key, and holds it until a signal. Fails on a signal before it is acquired, and with the
   * message {@code expired} if the lease is lost.
   */
  static void hold(Session session, Candidacy candidacy, String value, String expired)
      throws RpcException, InterruptedException {
    if (session.handover().status().isPresent()) {
      release(candidacy);
      return;
    }
    var printed = false;
    try (var _ = Signals.install(session.terminal())) {
      session.report(new RangeReport(candidacy.acquire(value), false));
      printed = true;
      candidacy.awaitLoss();
      throw Failure.error(expired);
    } catch (InterruptedException signal) {
      release(candidacy);
    }
    if (!printed) { // the signal may have arrived after the key was the oldest, but before Java had started
      session.report(new RangeReport(candidacy.uncontended().orElseThrow(() -> Failure.error(CANCELED)), false));
    }
  }

  private static void execute(Candidacy candidacy, Supplier<ExitStatus> command)
      throws RpcException, InterruptedException {
    try {
      command.get().requireSuccess();
    } catch (Failure failed) {
      release(candidacy);
      throw failed;
    }
    candidacy.release();
  }

  private static void release(Candidacy candidacy) throws InterruptedException {
    try {
      candidacy.release();
    } catch (RpcException unreachable) {
      // The key disappears when the lease expires.
      return;
    }
  }
}
