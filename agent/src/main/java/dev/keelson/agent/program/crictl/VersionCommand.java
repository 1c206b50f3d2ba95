package dev.keelson.agent.program.crictl;

import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import picocli.CommandLine.Command;

/** {@code crictl version}. */
@Command(name = "version", description = "Shows the name and version of the container runtime.")
public final class VersionCommand extends RuntimeCommand {
  @Override
  void run(Cri cri, Terminal terminal) throws CriFailure {
    var version = cri.version();
    var out = terminal.out();
    out.println("Version:  " + version.getVersion());
    out.println("RuntimeName:  " + version.getRuntimeName());
    out.println("RuntimeVersion:  " + version.getRuntimeVersion());
    out.println("RuntimeApiVersion:  " + version.getRuntimeApiVersion());
  }
}
