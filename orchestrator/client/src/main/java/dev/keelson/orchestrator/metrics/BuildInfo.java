package dev.keelson.orchestrator.metrics;

import dev.keelson.base.Product;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Family.Kind;
import java.util.Map;

/** The metric {@code kubernetes_build_info}, with which alerts detect version skew. */
public final class BuildInfo {
  private BuildInfo() {}

  /** Returns the metric. As in Kubernetes, it shows the binary's version, not the emulated one. */
  public static Family family() {
    return Family.labelled("kubernetes_build_info", Kind.GAUGE, "Always 1; the labels have the version.", () -> Map.of(
        Map.of("major", "1", "minor", String.valueOf(Release.LATEST.minor()),
            "git_version", Release.LATEST.gitVersion(), "compiler", "javac",
            "go_version", "java" + Runtime.version().feature(), "platform", "linux/" + Product.architecture()),
        1.0));
  }
}
