package dev.keelson.agent.program;

import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.node.join.Joining;
import dev.keelson.agent.node.join.Membership;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.StatusResponse;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinTicket;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Runs those steps of an agent's start that need neither root nor a container runtime, and that hollow nodes lack, so
 * that their classes and lambdas get into the agent's AOT cache.
 */
public final class AgentTraining {
  private AgentTraining() {}

  /** Joins the training's cluster with {@code ticket}, and keeps the credentials in the working directory. */
  public static void run(String ticket) throws IOException, InterruptedException {
    join(Optional.of(JoinTicket.parse(ticket)));
    var _ = new NativeLinux();
    var _ = StatusResponse.getDescriptor(); // messages with maps need it
    try (var cri = Cri.open(Path.of("no-such-socket"))) {
      cri.version();
    } catch (CriFailure expected) {
      // Nobody listens there.
    }
  }

  private static void join(Optional<JoinTicket> ticket) throws IOException, InterruptedException {
    var joining = new Joining(new Membership(Path.of("agent-pki"), "training", ForwardClock.SYSTEM),
        ForwardClock.SYSTEM);
    try {
      var _ = joining.ensureMember(ticket);
      var _ = joining.ensureMember(ticket); // as after a restart
    } catch (UserError late) {
      // Ignored: training runs at the lowest priority, so the server may sign the token too late. Fewer classes are
      // cached then.
    }
  }
}
