package dev.keelson.orchestrator.resource;

import java.util.List;

/** The names of a resource. */
public record Names(
    String plural, String singular, String kind, List<String> shortNames, List<String> categories) {
  public Names {
    shortNames = List.copyOf(shortNames);
    categories = List.copyOf(categories);
  }
}
