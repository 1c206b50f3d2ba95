package dev.keelson.agent.program;

import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import java.nio.file.Path;

/** Puts the classes of the CRI client into the agent's AOT cache, although a training has no container runtime. */
public final class CriClasses {
  private CriClasses() {}

  public static void load() {
    try (var cri = Cri.open(Path.of("no-such-socket"))) {
      cri.version();
    } catch (CriFailure expected) {
      // Nobody listens there.
    }
  }
}
