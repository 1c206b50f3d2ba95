package dev.keelson.acceptance.differential.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;

/** Episodes that have found what a new seed rarely meets: those about metadata, and those in regressions.yaml. */
final class Regressions {
  private Regressions() {}

  static List<Episode> episodes(List<Subject> subjects) {
    var episodes = new ArrayList<Episode>();
    subjects.stream().filter(Subject::isStored)
        .forEach(subject -> episodes.add(EpisodeGenerator.generate(subject, EpisodeGenerator.OF_METADATA, 0)));
    for (var seed : Json.yaml("regressions.yaml").properties()) {
      for (var kind : seed.getValue().properties()) {
        kind.getValue().forEach(number ->
            episodes.add(episode(subjects, kind.getKey(), number.asInt(), Long.parseLong(seed.getKey()))));
      }
    }
    var lasting = episodes.stream().map(Episode::id).filter(id -> id.matches("(Namespace/|Custom).*")).toList();
    assertEquals(lasting.stream().distinct().toList(), lasting,
        "namespaces and CRDs outlast their episodes, so regressions.yaml may list each number for only one seed");
    return episodes;
  }

  private static Episode episode(List<Subject> subjects, String kind, int number, long seed) {
    if (kind.matches("Custom\\d+")) {
      return CustomEpisodes.generate(Integer.parseInt(kind.substring("Custom".length())), seed).get(number);
    }
    var subject = subjects.stream().filter(each -> each.id().equals(kind)).findFirst()
        .orElseThrow(() -> new AssertionError("regressions.yaml has the unknown kind " + kind));
    return EpisodeGenerator.generate(subject, number, seed);
  }
}
