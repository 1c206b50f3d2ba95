package dev.keelson.orchestrator.zpages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.codec.encode.YamlText;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.Refusals;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Serves a component's {@code /statusz} and {@code /flagz}, as text or as an API object. Thread-safe. */
public final class ZPages {
  private static final String GROUP = "config.k8s.io";
  private static final List<String> VERSIONS = List.of("v1beta1", "v1alpha1");
  private static final Set<String> TEXT = Set.of("", "*/*", "text/*", "text/plain");
  private static final String JSON = "application/json";
  private static final String YAML = "application/yaml";

  private final String component;
  private final Release release;
  private final Supplier<? extends Map<String, String>> flags;
  private final InstantSource clock;
  private final Instant started;

  /** A response with status 200. */
  public static final class Reply {
    private final String type;
    private final byte[] body;

    private Reply(String type, byte[] body) {
      this.type = type;
      this.body = body;
    }

    public String type() {
      return type;
    }

    public byte[] body() {
      return body;
    }
  }

  /** Records now as the start time. The component's name is the Kubernetes one, such as {@code kube-scheduler}. */
  public ZPages(String component, Release release, Supplier<? extends Map<String, String>> flags,
      InstantSource clock) {
    this.component = component;
    this.release = release;
    this.flags = flags;
    this.clock = clock;
    this.started = clock.instant();
  }

  /**
   * The start time and versions.
   *
   * @param accept the request's Accept header, or empty
   * @param paths the component's debugging endpoints
   * @throws dev.keelson.orchestrator.status.Refusal 406
   */
  public Reply statusz(String accept, Collection<String> paths) {
    var status = JsonNodeFactory.instance.objectNode()
        .put("startTime", started.truncatedTo(ChronoUnit.SECONDS).toString())
        .put("uptimeSeconds", Math.max(0, Duration.between(started, clock.instant()).toSeconds()))
        .put("goVersion", "java" + Runtime.version().feature())
        .put("binaryVersion", Release.LATEST.gitVersion().substring(1))
        .put("emulationVersion", release.toString());
    paths.stream().sorted().forEach(status.putArray("paths")::add);
    return reply(accept, "Statusz", status, status);
  }

  /** Returns the values of all flags, or throws a 406 refusal. */
  public Reply flagz(String accept) {
    var fields = JsonNodeFactory.instance.objectNode();
    var values = fields.putObject("flags");
    flags.get().forEach(values::put);
    return reply(accept, "Flagz", fields, values);
  }

  private Reply reply(String accept, String kind, ObjectNode fields, ObjectNode lines) {
    for (var offer : accept.split(",", -1)) {
      var parts = Arrays.stream(offer.split(";", -1)).map(String::strip).toList();
      var type = parts.getFirst();
      if (TEXT.contains(type)) {
        return new Reply("text/plain; charset=utf-8", text(kind, lines).getBytes(StandardCharsets.UTF_8));
      }
      var version = VERSIONS.stream()
          .filter(each -> parts.containsAll(List.of("v=" + each, "g=" + GROUP, "as=" + kind))).findFirst();
      if (version.isPresent() && (type.equals(JSON) || type.equals(YAML))) {
        var object = JsonNodeFactory.instance.objectNode().put("kind", kind)
            .put("apiVersion", GROUP + "/" + version.get());
        object.putObject("metadata").put("name", component);
        object.setAll(fields);
        return new Reply(type, type.equals(JSON) ? JsonText.compact(object) : YamlText.of(object));
      }
    }
    throw Refusals.notAcceptable(
        List.of("text/plain", JSON + ";v=" + VERSIONS.getFirst() + ";g=" + GROUP + ";as=" + kind));
  }

  private String text(String kind, ObjectNode lines) {
    return component + " " + kind.toLowerCase(Locale.ROOT)
        + "\nThis text is for people, and its format may change.\n\n"
        + lines.propertyStream().map(line -> line.getKey() + ": " + shown(line.getValue()) + "\n")
            .collect(Collectors.joining());
  }

  private static String shown(JsonNode value) {
    return value.isArray()
        ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(" ")) : value.asText();
  }
}
