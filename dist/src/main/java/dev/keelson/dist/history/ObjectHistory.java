package dev.keelson.dist.history;

import static java.net.URLEncoder.encode;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.GoQuote;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.discovery.Discovery;
import dev.keelson.orchestrator.client.discovery.ServedResource;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.Locale;

/** The history of one object, as a server has it. Throws as the client does. */
record ObjectHistory(ApiClient client, String query) {
  private static final String PATH = "/keelson/v1/history/";

  /**
   * Finds the resource that kubectl would.
   *
   * @param kind a kind, plural or short name, optionally followed by a dot and the group
   */
  static ObjectHistory of(ApiClient client, String kind, String namespace, String name) {
    var parts = kind.toLowerCase(Locale.ROOT).split("\\.", 2);
    var found = Discovery.read(client).where(served -> isCalled(served, parts[0])
        && (parts.length == 1 || served.type().group().equals(parts[1]))).stream().findFirst();
    if (found.isPresent()) {
      var type = found.get().type();
      return of(client, type.group(), type.plural(), found.get().namespaced() ? namespace : "", name);
    }
    if (parts.length == 1) {
      throw new UserError("the server has no resource type " + GoQuote.quote(kind) + "; \"kubectl api-resources\" lists"
          + " them. If its CustomResourceDefinition was deleted, name it as PLURAL.GROUP");
    }
    // Without its definition, the scope of a custom resource is not known.
    var namespaced = of(client, parts[1], parts[0], namespace, name);
    return namespaced.versions().path("versions").isEmpty() ? of(client, parts[1], parts[0], "", name) : namespaced;
  }

  private static ObjectHistory of(ApiClient client, String group, String resource, String namespace, String name) {
    return new ObjectHistory(client, "?group=" + encode(group, UTF_8) + "&resource=" + encode(resource, UTF_8)
        + "&namespace=" + encode(namespace, UTF_8) + "&name=" + encode(name, UTF_8));
  }

  private static boolean isCalled(ServedResource served, String word) {
    return served.type().plural().equals(word) || served.type().kind().equalsIgnoreCase(word)
        || served.aliases().contains(word);
  }

  ObjectNode versions() {
    try {
      return client.read(PATH + "versions" + query);
    } catch (Refusal refusal) {
      if (refusal.text().equals(Refusals.noSuchResource().text())) {
        throw new UserError("the server keeps no history of objects: upgrade it to this release of Keelson");
      }
      throw refusal;
    }
  }

  /** Without managedFields, as kubectl prints objects. */
  ObjectNode object(String revision) {
    var object = client.read(PATH + "object" + query + "&revision=" + revision);
    ApiObject.of(object).editMetadata().removeManagedFields();
    return object;
  }
}
