package dev.keelson.commands.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.GoQuote;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.types.ApiObject;

/**
 * Reads the history of one object from a server, and passes on the exceptions of {@link ApiClient}.
 *
 * @param subject names the object in errors, with the namespace that was searched
 */
record ObjectHistory(ApiClient client, String query, String subject) {
  static ObjectHistory of(ApiClient client, ObjectArgument object, String namespace) {
    var quoted = GoQuote.quote(object.toString());
    var inNamespace = quoted + " in the namespace " + GoQuote.quote(namespace);
    var found = object.find(client);
    if (found.isPresent()) {
      var type = found.get().type();
      return found.get().namespaced()
          ? new ObjectHistory(client, object.query(type.group(), type.plural(), namespace), inNamespace)
          : new ObjectHistory(client, object.query(type.group(), type.plural(), ""), quoted);
    }
    var group = object.group().orElseThrow(() -> new UserError(
        object.unknownKind() + ". If its CustomResourceDefinition was deleted, name it as PLURAL.GROUP"));
    // Without its CRD, the scope of a custom resource is not known.
    var namespaced = new ObjectHistory(client, object.query(group, object.kindWithoutGroup(), namespace), inNamespace);
    return namespaced.versions().path("versions").isEmpty()
        ? new ObjectHistory(client, object.query(group, object.kindWithoutGroup(), ""), inNamespace) : namespaced;
  }

  ObjectNode versions() {
    return HistoryClient.read(client, "versions", query);
  }

  /** Returns the object at a revision, without managedFields, as kubectl prints it. */
  ObjectNode object(String revision) {
    var object = HistoryClient.read(client, "object", query + "&revision=" + revision);
    ApiObject.of(object).editMetadata().removeManagedFields();
    return object;
  }
}
