package dev.keelson.orchestrator.server.page;

import dev.keelson.base.Product;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.version.v1.Info;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Serves /version: the Kubernetes version of this API, from which clients derive what they can use. */
public final class VersionHandler implements PathHandler {
  private final Info version = Info.empty();

  public VersionHandler(Release release) {
    var minor = String.valueOf(release.minor());
    version.setMajor("1").setMinor(minor);
    if (release.atLeast(Release.V1_33)) {
      version.setEmulationMajor("1").setEmulationMinor(minor)
          .setMinCompatibilityMajor("1").setMinCompatibilityMinor(String.valueOf(release.minor() - 1));
    }
    version.setGitVersion(release.gitVersion())
        .setGitCommit(commit())
        .setGitTreeState("clean")
        .setBuildDate("1970-01-01T00:00:00Z")
        .setGoVersion("java" + Runtime.version().feature())
        .setCompiler("javac")
        .setPlatform("linux/" + Product.architecture());
  }

  /** Returns the Git commit that the build recorded, or "" if it was built outside a repository. */
  private static String commit() {
    try (var file = VersionHandler.class.getResourceAsStream("commit")) {
      return file == null ? "" : new String(file.readAllBytes(), StandardCharsets.US_ASCII).strip();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public void handle(ApiCall call) {
    call.reply(200, version.json());
  }
}
