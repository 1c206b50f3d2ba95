package dev.keelson.orchestrator.operations.diagnosis.service;

import dev.keelson.orchestrator.status.Remedy;
import dev.keelson.orchestrator.status.Remedy.Target;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.List;
import java.util.stream.Stream;

/**
 * One step of a packet's path. The components are named as in the JSON response.
 *
 * @param omitted how many items were left out
 */
public record Step(String title, State state, String summary, List<Item> items, int omitted, List<Remedy> remedies) {
  private static final int ITEMS_MAX = 10;
  private static final int TEXT_MAX = 500;

  /** Ordered from best to worst. SKIPPED means that an earlier step left nothing to check. */
  public enum State { SKIPPED, FINE, UNKNOWN, WARNING, BROKEN }

  /** A fact, with the objects that it is about. */
  public record Item(String text, List<Target> targets) {}

  static Step of(String title, State state, String summary) {
    return new Step(title, state, clip(summary), List.of(), 0, List.of());
  }

  static Step forbidden(String title, String resource, String namespace) {
    return of(title, State.UNKNOWN, "Not checked: you may not list " + resource + " in " + namespace);
  }

  Step with(List<Item> all) {
    return new Step(title, state, summary, all.stream().limit(ITEMS_MAX).toList(), Math.max(0, all.size() - ITEMS_MAX),
        remedies);
  }

  Step remedy(String text, Target... targets) {
    return new Step(title, state, summary, items, omitted,
        Stream.concat(remedies.stream(), Stream.of(Remedy.of(clip(text), targets))).toList());
  }

  static Item item(String text, Target... targets) {
    return new Item(clip(text), List.of(targets));
  }

  static Target target(String kind, ApiObject object) {
    return new Target(kind, object.namespace(), object.name());
  }

  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  private static String clip(String text) {
    return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "…";
  }
}
