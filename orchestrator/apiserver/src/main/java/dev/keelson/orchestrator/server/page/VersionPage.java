package dev.keelson.orchestrator.server.page;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Product;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.release.Release;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** /version: the Kubernetes version of this API, from which clients derive what they can use. */
public final class VersionPage implements Page {
  private final ObjectNode version = JsonNodeFactory.instance.objectNode();

  public VersionPage(Release release) {
    var minor = String.valueOf(release.minor());
    version.put("major", "1").put("minor", minor);
    if (release.atLeast(Release.V1_33)) {
      version.put("emulationMajor", "1").put("emulationMinor", minor)
          .put("minCompatibilityMajor", "1").put("minCompatibilityMinor", String.valueOf(release.minor() - 1));
    }
    version.put("gitVersion", release.gitVersion())
        .put("gitCommit", commit())
        .put("gitTreeState", "clean")
        .put("buildDate", "1970-01-01T00:00:00Z")
        .put("goVersion", "java" + Runtime.version().feature())
        .put("compiler", "javac")
        .put("platform", "linux/" + Product.architecture());
  }

  /** Of the source that this was built from, as the build has noted it; empty where there was no repository. */
  private static String commit() {
    try (var file = VersionPage.class.getResourceAsStream("commit")) {
      return file == null ? "" : new String(file.readAllBytes(), StandardCharsets.US_ASCII).strip();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public void answer(ApiCall call) {
    call.reply(200, version);
  }
}
