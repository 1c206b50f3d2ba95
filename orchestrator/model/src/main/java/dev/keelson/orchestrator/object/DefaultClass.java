package dev.keelson.orchestrator.object;

import dev.keelson.orchestrator.types.ApiObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the default class: the newest one if several are marked as default. */
public final class DefaultClass {
  /** The precedence among competing classes: the newest wins, and then the first by name. */
  public static final Comparator<ApiObject> NEWEST_FIRST = Comparator
      .comparing((ApiObject each) -> each.metadata().creationTimestampText()).reversed()
      .thenComparing(ApiObject::name);

  private DefaultClass() {}

  public static Optional<String> among(List<? extends ApiObject> classes, List<String> annotations) {
    return classes.stream()
        .filter(each -> annotations.stream().anyMatch(annotation -> each.annotation(annotation).equals("true")))
        .min(NEWEST_FIRST)
        .map(ApiObject::name);
  }
}
