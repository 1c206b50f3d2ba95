package dev.keelson.bench.kube;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** CustomResourceDefinitions of 200 KB, shaped like those of large operators: hundreds of fields with descriptions. */
final class LargeCrds {
  static final String PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  static final int COUNT = 500;

  private static final int GROUPS = 20;
  private static final int SECTIONS = 30;
  private static final int FIELDS = 25;
  private static final int DESCRIPTION_WORDS = 35;
  private static final List<String> WORDS = List.of(("the of a to is that this for if be when which must may not set "
      + "name value field object container volume policy selector namespace resource default optional specifies "
      + "reference endpoint timeout secret label request limit replicas interval certificate").split(" ", -1));

  private LargeCrds() {}

  static String group(int number) {
    return "g" + number % GROUPS + ".example.com";
  }

  static String objectsPath(int number) {
    return "/apis/%s/v1/k%ds".formatted(group(number), number);
  }

  static String json(int number) {
    var random = new SplittableRandom(number);
    var sections = IntStream.range(0, SECTIONS).mapToObj(i -> "\"section%d\":%s".formatted(i, section(random)))
        .collect(Collectors.joining(","));
    return """
        {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"k%1$ds.%2$s"},
        "spec":{"group":"%2$s","scope":"Namespaced","names":{"kind":"K%1$d","plural":"k%1$ds"},
        "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object",
        "properties":{"spec":{"type":"object","properties":{%3$s}}}}}}]}}""".formatted(number, group(number), sections);
  }

  private static String section(SplittableRandom random) {
    return IntStream.range(0, FIELDS)
        .mapToObj(i -> "\"field%d\":{\"type\":\"string\",\"description\":\"%s\"}".formatted(i, description(random)))
        .collect(Collectors.joining(",", "{\"type\":\"object\",\"properties\":{", "}}"));
  }

  private static String description(SplittableRandom random) {
    return random.ints(DESCRIPTION_WORDS, 0, WORDS.size()).mapToObj(WORDS::get).collect(Collectors.joining(" "));
  }
}
