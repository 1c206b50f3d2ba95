package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.environment.Source;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.KeyToPath;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.core.v1.VolumeProjection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds references to ConfigMaps and Secrets in a pod, and reports missing ones with kubelet's messages. */
record References(Pod pod, StoredKeys stored) {
  /** Returns why a volume cannot be populated; empty if all can. */
  Optional<String> missingInVolumes() {
    for (var volume : pod.spec().volumes()) {
      var missing = missingIn(volume).or(
          () -> volume.projected().sources().stream().flatMap(source -> missingIn(source).stream()).findFirst());
      if (missing.isPresent()) {
        return Optional.of("MountVolume.SetUp failed for volume \"" + volume.name() + "\" : "
            + missing.get());
      }
    }
    return Optional.empty();
  }

  private Optional<String> missingIn(Volume volume) {
    return volume.configMap().toOptional()
        .flatMap(from -> missingItem(Source.CONFIG_MAP, from.name(), from.items(), from.optional()))
        .or(() -> volume.secret().toOptional()
            .flatMap(from -> missingItem(Source.SECRET, from.secretName(), from.items(), from.optional())));
  }

  private Optional<String> missingIn(VolumeProjection projection) {
    return projection.configMap().toOptional()
        .flatMap(from -> missingItem(Source.CONFIG_MAP, from.name(), from.items(), from.optional()))
        .or(() -> projection.secret().toOptional()
            .flatMap(from -> missingItem(Source.SECRET, from.name(), from.items(), from.optional())));
  }

  private Optional<String> missingItem(Source source, String name, List<KeyToPath> items, Optional<Boolean> optional) {
    if (optional.orElse(false)) {
      return Optional.empty();
    }
    var keys = stored.of(source, key(name));
    if (keys.isEmpty()) {
      return Optional.of(notFound(source, name));
    }
    return items.stream().map(KeyToPath::key).filter(key -> !keys.get().contains(key)).findFirst()
        .map(key -> "references non-existent " + (source == Source.SECRET ? "secret" : "config") + " key: " + key);
  }

  /** Returns why a container's environment cannot be resolved; empty if it can. */
  Optional<String> missingInVariables(Container container) {
    for (var source : Source.values()) {
      var whole = container.envFrom().stream().flatMap(item -> source.selectorIn(item).stream());
      var single = container.env().stream().flatMap(item -> source.selectorIn(item.valueFrom()).stream());
      var missing = Stream.concat(whole, single).flatMap(reference -> missing(source, reference).stream()).findFirst();
      if (missing.isPresent()) {
        return missing;
      }
    }
    return Optional.empty();
  }

  private Optional<String> missing(Source source, Source.Selector reference) {
    if (reference.optional()) {
      return Optional.empty();
    }
    var name = reference.name();
    var keys = stored.of(source, key(name));
    if (keys.isEmpty()) {
      return Optional.of(notFound(source, name));
    }
    var wanted = reference.key();
    return wanted.isEmpty() || keys.get().contains(wanted) ? Optional.empty()
        : Optional.of("couldn't find key " + wanted + " in " + source.kind() + " " + key(name));
  }

  private static String notFound(Source source, String name) {
    return source.kind().toLowerCase(Locale.ROOT) + " \"" + name + "\" not found";
  }

  private ObjectKey key(String name) {
    return new ObjectKey(pod.namespace(), name);
  }
}
