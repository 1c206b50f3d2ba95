package dev.keelson.agent.volume;

import dev.keelson.agent.pod.environment.Addresses;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.PodFields;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.agent.pod.environment.ResourceFields;
import dev.keelson.agent.pod.environment.Source;
import dev.keelson.agent.volume.files.Content;
import dev.keelson.agent.volume.files.Ownership;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.DownwardAPIVolumeFile;
import dev.keelson.orchestrator.types.core.v1.KeyToPath;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.core.v1.VolumeProjection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes the files of volumes from objects of the API, by their path in the volume. */
final class Projection {
  private static final int DEFAULT_MODE = 0644;

  /** The mode of tokens when the container's user is known. */
  private static final int TOKEN_MODE = 0600;

  private final ReferencedObjects objects;
  private final Tokens tokens;
  private final NodeResources node;

  /** The keys to take from a ConfigMap or Secret: all, if there are no items. */
  private record Keys(Source kind, String name, List<KeyToPath> items, Optional<Boolean> optional) {}

  Projection(ReferencedObjects objects, Tokens tokens, NodeResources node) {
    this.objects = objects;
    this.tokens = tokens;
    this.node = node;
  }

  /** Returns the files of a {@code configMap}, {@code secret}, {@code downwardAPI} or {@code projected} volume. */
  SortedMap<String, Content> files(Pod pod, Volume volume) throws ConfigFailure, InterruptedException {
    var files = new VolumeContents();
    if (volume.hasProjected()) {
      for (var source : volume.projected().sources()) {
        add(files, pod, source, volume.projected().defaultMode().orElse(DEFAULT_MODE));
      }
    } else if (volume.hasConfigMap()) {
      var map = volume.configMap();
      addContents(files, pod, new Keys(Source.CONFIG_MAP, map.name(), map.items(), map.optional()),
          map.defaultMode().orElse(DEFAULT_MODE));
    } else if (volume.hasSecret()) {
      var secret = volume.secret();
      addContents(files, pod, new Keys(Source.SECRET, secret.secretName(), secret.items(), secret.optional()),
          secret.defaultMode().orElse(DEFAULT_MODE));
    } else {
      addFields(files, pod, volume.downwardAPI().items(), volume.downwardAPI().defaultMode().orElse(DEFAULT_MODE));
    }
    return files.byPath();
  }

  private void add(VolumeContents files, Pod pod, VolumeProjection source, int mode)
      throws ConfigFailure, InterruptedException {
    var map = source.configMap();
    if (map.isPresent()) {
      addContents(files, pod, new Keys(Source.CONFIG_MAP, map.name(), map.items(), map.optional()), mode);
    }
    var secret = source.secret();
    if (secret.isPresent()) {
      addContents(files, pod, new Keys(Source.SECRET, secret.name(), secret.items(), secret.optional()), mode);
    }
    addFields(files, pod, source.downwardAPI().items(), mode);
    var token = source.serviceAccountToken();
    if (token.isPresent()) {
      var text = tokens.token(pod, token).getBytes(StandardCharsets.UTF_8);
      var ownership = Ownership.of(pod);
      files.put(token.path(), new Content(text, ownership.hasOwner() ? TOKEN_MODE : mode, ownership.user()));
    }
  }

  private void addContents(VolumeContents files, Pod pod, Keys source, int mode)
      throws ConfigFailure, InterruptedException {
    boolean optional = source.optional().orElse(false);
    var key = new ObjectKey(pod.namespace(), source.name());
    var contents = source.kind().contents(objects, key, optional).orElseGet(TreeMap::new);
    if (source.items().isEmpty()) {
      for (var file : contents.entrySet()) {
        files.put(file.getKey(), new Content(file.getValue(), mode));
      }
    }
    for (var item : source.items()) {
      var bytes = contents.get(item.key());
      if (bytes != null) {
        files.put(item.path(), new Content(bytes, item.mode().orElse(mode)));
      } else if (!optional) {
        throw new ConfigFailure("references non-existent " + (source.kind() == Source.SECRET ? "secret" : "config")
            + " key: " + item.key());
      }
    }
  }

  private void addFields(VolumeContents files, Pod pod, List<DownwardAPIVolumeFile> items, int mode)
      throws ConfigFailure, InterruptedException {
    for (var item : items) {
      files.put(item.path(), new Content(field(pod, item).getBytes(StandardCharsets.UTF_8), item.mode().orElse(mode)));
    }
  }

  private String field(Pod pod, DownwardAPIVolumeFile item) throws ConfigFailure, InterruptedException {
    var resource = item.resourceFieldRef();
    if (resource.isPresent()) {
      return ResourceFields.value(pod, ResourceFields.container(pod, resource), resource, node.allocatable());
    }
    return PodFields.value(pod, item.fieldRef().fieldPath(), Addresses.UNKNOWN);
  }
}
