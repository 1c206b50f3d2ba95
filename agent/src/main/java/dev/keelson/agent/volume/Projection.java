package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.environment.Addresses;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.PodFields;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.agent.pod.environment.ResourceFields;
import dev.keelson.agent.pod.environment.Source;
import dev.keelson.agent.volume.files.Content;
import dev.keelson.agent.volume.files.Ownership;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.object.Metadata;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes the files of volumes from objects of the API, by their path in the volume. */
final class Projection {
  private static final int MODE_USUAL = 0644;

  /** For tokens when the container's user is known. */
  private static final int TOKEN_MODE = 0600;

  private final ReferencedObjects objects;
  private final Tokens tokens;
  private final NodeResources node;

  Projection(ReferencedObjects objects, Tokens tokens, NodeResources node) {
    this.objects = objects;
    this.tokens = tokens;
    this.node = node;
  }

  /** The files of a volume of the kind {@code configMap}, {@code secret}, {@code downwardAPI} or {@code projected}. */
  SortedMap<String, Content> files(ObjectNode pod, JsonNode volume) throws ConfigFailure, InterruptedException {
    var files = new VolumeContents();
    var projected = volume.path("projected");
    if (projected.isObject()) {
      int mode = projected.path("defaultMode").asInt(MODE_USUAL);
      for (var source : projected.path("sources")) {
        add(files, pod, source, mode);
      }
    } else {
      add(files, pod, volume, MODE_USUAL);
    }
    return files.byPath();
  }

  private void add(VolumeContents files, ObjectNode pod, JsonNode source, int mode)
      throws ConfigFailure, InterruptedException {
    for (var kind : Source.values()) {
      if (source.path(kind.field()).isObject()) {
        addContents(files, pod, kind, source.path(kind.field()), mode);
      }
    }
    var fields = source.path("downwardAPI");
    for (var item : fields.path("items")) {
      var text = field(pod, item).getBytes(StandardCharsets.UTF_8);
      files.put(item.path("path").asText(), new Content(text, mode(item, fields.path("defaultMode").asInt(mode))));
    }
    var token = source.path("serviceAccountToken");
    if (token.isObject()) {
      var text = tokens.token(pod, token).getBytes(StandardCharsets.UTF_8);
      var ownership = Ownership.of(pod);
      files.put(token.path("path").asText(),
          new Content(text, ownership.isSomebodys() ? TOKEN_MODE : mode, ownership.user()));
    }
  }

  private void addContents(VolumeContents files, ObjectNode pod, Source kind, JsonNode source, int usual)
      throws ConfigFailure, InterruptedException {
    boolean optional = source.path("optional").asBoolean(false);
    var name = source.path("secretName").asText(source.path("name").asText());
    var key = new ObjectKey(Metadata.namespace(pod), name);
    var contents = kind.contents(objects, key, optional).orElseGet(TreeMap::new);
    int mode = source.path("defaultMode").asInt(usual);
    if (source.path("items").isEmpty()) {
      for (var file : contents.entrySet()) {
        files.put(file.getKey(), new Content(file.getValue(), mode));
      }
    }
    for (var item : source.path("items")) {
      var bytes = contents.get(item.path("key").asText());
      if (bytes != null) {
        files.put(item.path("path").asText(), new Content(bytes, mode(item, mode)));
      } else if (!optional) {
        throw new ConfigFailure("references non-existent " + (kind == Source.SECRET ? "secret" : "config") + " key: "
            + item.path("key").asText());
      }
    }
  }

  private static int mode(JsonNode item, int usual) {
    return item.path("mode").asInt(usual);
  }

  private String field(ObjectNode pod, JsonNode item) throws ConfigFailure, InterruptedException {
    var resource = item.path("resourceFieldRef");
    if (resource.isObject()) {
      var name = resource.path("containerName").asText();
      var container = ResourceFields.container(pod, name)
          .orElseThrow(() -> new ConfigFailure("container " + name + " not found"));
      return ResourceFields.value(pod, container, resource, node.allocatable());
    }
    return PodFields.value(pod, item.path("fieldRef").path("fieldPath").asText(), Addresses.UNKNOWN);
  }
}
