package dev.keelson.orchestrator.server.page;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.gotext.Product;
import dev.keelson.orchestrator.call.ApiCall;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** /version: the Kubernetes version of this API, from which clients derive what they can use. */
public final class VersionPage implements Page {
  static final String MAJOR = "1";
  static final String MINOR = "32";
  public static final String GIT_VERSION = "v1.32.5+keelson";

  private final ObjectNode version = JsonNodeFactory.instance.objectNode()
      .put("major", MAJOR)
      .put("minor", MINOR)
      .put("gitVersion", GIT_VERSION)
      .put("gitCommit", commit())
      .put("gitTreeState", "clean")
      .put("buildDate", "1970-01-01T00:00:00Z")
      .put("goVersion", "java" + Runtime.version().feature())
      .put("compiler", "javac")
      .put("platform", "linux/" + Product.architecture());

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
