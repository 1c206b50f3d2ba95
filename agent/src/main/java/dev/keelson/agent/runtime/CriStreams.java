package dev.keelson.agent.runtime;

import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.AttachRequest;
import dev.keelson.agent.runtime.cri.proto.ExecRequest;
import dev.keelson.agent.server.Streams;
import java.io.IOException;
import java.net.URI;
import java.util.List;

/** Opens connections into containers through the container runtime. */
public final class CriStreams implements Streams {
  private final Cri cri;

  public CriStreams(Cri cri) {
    this.cri = cri;
  }

  @Override
  public URI exec(String containerId, List<String> command, boolean stdin, boolean stdout, boolean stderr, boolean tty)
      throws IOException {
    return call(() -> cri.containers().exec(ExecRequest.newBuilder().setContainerId(containerId).addAllCmd(command)
        .setStdin(stdin).setStdout(stdout).setStderr(stderr).setTty(tty).build()));
  }

  @Override
  public URI attach(String containerId, boolean stdin, boolean stdout, boolean stderr, boolean tty)
      throws IOException {
    return call(() -> cri.containers().attach(AttachRequest.newBuilder().setContainerId(containerId)
        .setStdin(stdin).setStdout(stdout).setStderr(stderr).setTty(tty).build()));
  }

  @Override
  public URI portForward(String sandboxId, List<Integer> ports) throws IOException {
    return call(() -> cri.sandboxes().portForward(sandboxId, ports));
  }

  @FunctionalInterface
  private interface Opening {
    URI open() throws CriFailure;
  }

  private static URI call(Opening opening) throws IOException {
    try {
      return opening.open();
    } catch (CriFailure failed) {
      throw new IOException(failed.text(), failed);
    }
  }
}
