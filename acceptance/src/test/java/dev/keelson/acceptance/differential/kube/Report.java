package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.acceptance.differential.kube.AcceptedDifference.Pair;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Compares the answers of episodes, and groups the differences by signature. */
final class Report {
  private static final int LINE_MAX = 700;

  private final Map<String, Group> groups = new TreeMap<>();
  private final Map<AcceptedDifference, Integer> accepted = new EnumMap<>(AcceptedDifference.class);
  private final Map<String, Integer> differingByKind = new TreeMap<>();
  private int compared;
  private int succeeded;
  private int skipped;

  private static final class Group {
    private final Set<String> kinds = new TreeSet<>();
    private int count;
    private String example = "";
  }

  /**
   * Returns the number of answers before the first unexplained difference.
   *
   * @param wording whether the texts of errors must be equal too
   */
  int add(Episode episode, List<Answer> real, List<Answer> ours, boolean wording) {
    int agreeing = real.size();
    for (int i = 0; i < real.size(); i++) {
      var request = episode.requests().get(i);
      var pair = explained(new Pair(Masks.apply(real.get(i), request), ours.get(i)), request,
          episode.requests().subList(0, i + 1));
      compared++;
      succeeded += pair.real().isSuccess() ? 1 : 0;
      if (!(wording ? pair : pair.map(FieldErrors::withoutWording)).agrees()) {
        agreeing = Math.min(agreeing, i);
        note(episode, i, wording ? pair : pair.withoutCommonFields());
      }
      // Once the servers store different objects, the remaining answers say nothing new.
      if (!request.isDryRun() && (real.get(i).isSuccess() != ours.get(i).isSuccess()
          || (!wording && ours.get(i).isSuccess()
              && !stored(Masks.apply(real.get(i), request)).equals(stored(ours.get(i))))
          || (pair.real().isSuccess() && !pair.real().body().equals(pair.ours().body())))) {
        skipped += real.size() - i - 1;
        break;
      }
    }
    return agreeing;
  }

  /** What later answers depend on: an accepted difference in it would show again, in other forms. */
  private static JsonNode stored(Answer answer) {
    JsonNode body = AcceptedDifference.SERVER_AS_MANAGER.remove(new Pair(answer, answer)).real().body();
    if (body.path("metadata") instanceof ObjectNode metadata) {
      metadata.remove("resourceVersion");
    }
    return body.path("kind").asText().equals("TokenRequest") ? Json.object() : body;
  }

  private Pair explained(Pair answers, Request request, List<Request> earlier) {
    var pair = answers;
    for (var difference : AcceptedDifference.values()) {
      if (!pair.agrees() && difference.concerns(request) && difference.follows(earlier)) {
        pair = difference.remove(pair);
        accepted.merge(difference, pair.agrees() ? 1 : 0, Integer::sum);
      }
    }
    return pair;
  }

  private void note(Episode episode, int step, Pair pair) {
    var request = episode.requests().get(step);
    differingByKind.merge(episode.subject().id(), 1, Integer::sum);
    var head = "%s #%d (seed %d) %s%s %s%s: %d, Keelson %d\n%s\n".formatted(
        episode.id(), step, episode.seed(), request.method(),
        request.path().startsWith(episode.path()) ? request.path().substring(episode.path().length()) : "",
        request.contentType().replaceAll("application/|[-+].*", ""), request.isDryRun() ? " dry run" : "",
        pair.real().code(), pair.ours().code(), request.summary());
    Signatures.of(pair).forEach((signature, lines) -> {
      var group = groups.computeIfAbsent(signature, _ -> new Group());
      group.count++;
      group.kinds.add(episode.subject().id());
      if (group.example.isEmpty() || head.length() + lines.length() < group.example.length()) {
        group.example = head + lines;
      }
    });
  }

  int differing() {
    return differingByKind.values().stream().mapToInt(Integer::intValue).sum();
  }

  String summary() {
    return ("%d requests compared (%d succeeded), %d differ, in %d ways; %d more followed a difference in the stored"
        + " object.\nEqual but for an accepted difference: %s\nDifferent: %s")
        .formatted(compared, succeeded, differing(), groups.size(), skipped, accepted, differingByKind);
  }

  /** The most frequent differences first, each with its smallest example. */
  String text() {
    return groups.values().stream().sorted(Comparator.comparingInt(group -> -group.count))
        .map(group -> "== " + group.count + " in " + String.join(" ", group.kinds) + "\n" + group.example)
        .flatMap(String::lines).map(line -> line.replaceAll("a{60,}", "aaa..."))
        .map(line -> line.length() > LINE_MAX ? line.substring(0, LINE_MAX) + "..." : line)
        .collect(Collectors.joining("\n", summary() + "\n", "\n"));
  }
}
