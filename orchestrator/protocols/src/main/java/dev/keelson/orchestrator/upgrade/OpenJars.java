package dev.keelson.orchestrator.upgrade;

import java.io.IOException;
import java.util.Collections;

/** Keeps the jars of a process readable after an installation has deleted them. Java opens each on its first use. */
public final class OpenJars {
  private OpenJars() {}

  public static void keep(ClassLoader loader) throws IOException {
    // The search opens each jar for classes. Resources are read through a second handle, which their URLs cache.
    for (var manifest : Collections.list(loader.getResources("META-INF/MANIFEST.MF"))) {
      manifest.openStream().close();
    }
  }
}
