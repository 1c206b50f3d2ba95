package dev.keelson.agent.hollow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.environment.Source;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.object.Metadata;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds references to ConfigMaps and Secrets in a pod, and reports missing ones with kubelet's messages. */
record References(ObjectNode pod, StoredKeys stored) {
  /** Why a volume cannot be filled; empty when all can. */
  Optional<String> missingInVolumes() {
    for (var volume : pod.path("spec").path("volumes")) {
      var sources = Stream.concat(Stream.of(volume), volume.path("projected").path("sources").valueStream());
      var missing = sources.flatMap(source -> missingIn(source).stream()).findFirst();
      if (missing.isPresent()) {
        return Optional.of("MountVolume.SetUp failed for volume \"" + volume.path("name").asText() + "\" : "
            + missing.get());
      }
    }
    return Optional.empty();
  }

  private Optional<String> missingIn(JsonNode volume) {
    for (var source : Source.values()) {
      var reference = volume.path(source.field());
      if (reference.isObject() && !isOptional(reference)) {
        var name = reference.path("secretName").asText(reference.path("name").asText());
        var keys = stored.of(source, key(name));
        if (keys.isEmpty()) {
          return Optional.of(notFound(source, name));
        }
        for (var item : reference.path("items")) {
          if (!keys.get().contains(item.path("key").asText())) {
            return Optional.of("references non-existent " + (source == Source.SECRET ? "secret" : "config") + " key: "
                + item.path("key").asText());
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Why the variables of a container cannot be made; empty when they can. */
  Optional<String> missingInVariables(JsonNode container) {
    for (var source : Source.values()) {
      var whole = container.path("envFrom").valueStream().map(item -> item.path(source.field() + "Ref"));
      var single = container.path("env").valueStream()
          .map(item -> item.path("valueFrom").path(source.field() + "KeyRef"));
      var missing = Stream.concat(whole, single).flatMap(reference -> missing(source, reference).stream()).findFirst();
      if (missing.isPresent()) {
        return missing;
      }
    }
    return Optional.empty();
  }

  private Optional<String> missing(Source source, JsonNode reference) {
    if (!reference.isObject() || isOptional(reference)) {
      return Optional.empty();
    }
    var name = reference.path("name").asText();
    var keys = stored.of(source, key(name));
    if (keys.isEmpty()) {
      return Optional.of(notFound(source, name));
    }
    var wanted = reference.path("key").asText("");
    return wanted.isEmpty() || keys.get().contains(wanted) ? Optional.empty()
        : Optional.of("couldn't find key " + wanted + " in " + (source == Source.SECRET ? "Secret " : "ConfigMap ")
            + key(name));
  }

  private static String notFound(Source source, String name) {
    return source.field().toLowerCase(Locale.ROOT) + " \"" + name + "\" not found";
  }

  private static boolean isOptional(JsonNode reference) {
    return reference.path("optional").asBoolean(false);
  }

  private ObjectKey key(String name) {
    return new ObjectKey(Metadata.namespace(pod), name);
  }
}
