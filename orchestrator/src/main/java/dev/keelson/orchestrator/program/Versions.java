package dev.keelson.orchestrator.program;

import dev.keelson.base.Product;
import dev.keelson.orchestrator.release.Release;
import picocli.CommandLine.IVersionProvider;

/** Prints the versions for {@code --version}. */
public final class Versions implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {"keelson " + Product.version() + ", Kubernetes API " + Release.LATEST.gitVersion()};
  }
}
