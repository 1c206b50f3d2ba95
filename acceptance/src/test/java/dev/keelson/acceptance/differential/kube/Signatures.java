package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.acceptance.differential.kube.AcceptedDifference.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes how two answers differ. A line that starts with - is the real server's, one with + is Keelson's. */
final class Signatures {
  private static final int PLACES_MAX = 4;

  private Signatures() {}

  /** The lines of each difference, by a signature without the values, so that equal causes fall together. */
  static Map<String, String> of(Pair pair) {
    var found = new TreeMap<String, String>();
    var real = statements(pair.real());
    var ours = statements(pair.ours());
    real.stream().filter(line -> !ours.contains(line))
        .forEach(line -> found.put("- " + general(line), "- " + line + related("+ ", line, ours, real)));
    ours.stream().filter(line -> !real.contains(line))
        .filter(line -> related("- ", line, real, ours).isEmpty())
        .forEach(line -> found.put("+ " + general(line), "+ " + line));
    if (found.isEmpty()) {
      var places = new TreeMap<String, String>();
      compare("", Json.MAPPER.valueToTree(pair.real()), Json.MAPPER.valueToTree(pair.ours()), places);
      // Ownership follows the fields.
      if (!places.keySet().stream().allMatch(place -> place.contains("managedFields"))) {
        places.keySet().removeIf(place -> place.contains("managedFields"));
      }
      places.entrySet().stream().limit(PLACES_MAX).forEach(place -> found.put(place.getKey(), place.getValue()));
    }
    return found;
  }

  /** The warnings, and the field errors or else the reason for a refusal. */
  private static List<String> statements(Answer answer) {
    var lines = new ArrayList<String>();
    answer.warnings().forEach(warning -> lines.add("warning " + warning.replaceFirst("^299 - \"(.*)\"$", "$1")
        .replace("\\\"", "\"")));
    if (answer.code() == 422 && answer.causes().isArray()) {
      answer.causes().forEach(cause -> lines.add(FieldErrors.text(cause)));
    } else if (!answer.isSuccess()) {
      lines.add("status: " + answer.code() + " " + answer.body().path("message").asText(answer.body().toString()));
    }
    return lines;
  }

  /** What the other server says instead about the same field. */
  private static String related(String sign, String line, List<String> others, List<String> own) {
    var field = line.substring(0, line.indexOf(": ") + 1);
    return others.stream().filter(other -> !field.isEmpty() && other.startsWith(field) && !own.contains(other))
        .map(other -> "\n" + sign + other).collect(Collectors.joining());
  }

  private static String general(String line) {
    var text = line.replaceAll("\"(?:\\\\.|[^\"\\\\])*+\"", "_").replaceAll("\\[[^]\\[]*]", "[]")
        .replaceAll("-?\\d+", "0").replaceFirst("(spec\\.jobTemplate\\.)?(spec\\.)?template\\.spec", "spec");
    return text.substring(0, Math.min(text.length(), 140));
  }

  private static void compare(String pointer, JsonNode real, JsonNode ours, Map<String, String> places) {
    if (real.equals(ours)) {
      return;
    }
    if (real.isObject() && ours.isObject()) {
      Stream.of(real, ours).flatMap(object -> object.properties().stream()).map(Map.Entry::getKey).distinct()
          .forEach(name -> compare(pointer + "/" + name, real.path(name), ours.path(name), places));
    } else if (real.isArray() && ours.isArray() && real.size() == ours.size()) {
      IntStream.range(0, real.size()).forEach(i -> compare(pointer + "/" + i, real.get(i), ours.get(i), places));
    } else {
      places.put(pointer.replaceAll("\\d+", "0"), pointer + "\n- " + real + "\n+ " + ours);
    }
  }
}
