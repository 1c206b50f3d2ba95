package dev.keelson.orchestrator.authz;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.user.User;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The input of authorization: a user, and a verb on a resource or on a non-resource path.
 *
 * @param version the API version, which only access reviews use
 * @param subresource may be empty
 * @param namespace empty for cluster scope
 * @param name empty for the whole collection, and for objects whose name is not known yet
 * @param path empty for resources
 * @param selected the field values that the selector of a list, watch or deletecollection requires
 */
public record Attributes(
    User user,
    String verb,
    String group,
    String version,
    String resource,
    String subresource,
    String namespace,
    String name,
    String path,
    Map<String, String> selected) {
  private static final Set<String> POD_STREAMS = Set.of("exec", "attach", "portforward");
  private static final Set<String> SELECTOR_VERBS = Set.of("list", "watch");
  private static final Pattern EQUALITY_TERM = Pattern.compile("([^=!]+)==?([^=!/%]+)");

  public Attributes {
    selected = Map.copyOf(selected);
  }

  public static Attributes of(User user, RequestInfo request) {
    return request.target()
        .map(target -> new Attributes(user, request.verb(), target.version().group(), target.version().version(),
            target.resource(), target.subresource(), target.namespace(), target.name(), "", Map.of()))
        .orElseGet(() -> ofPath(user, request.verb(), request.path()));
  }

  /**
   * Returns the attributes of a request with a field selector. A list or watch that selects one {@code metadata.name}
   * is authorized for that name, as in apiserver's RequestInfoFactory.
   *
   * @param fieldSelector the query parameter; may be empty
   */
  public static Attributes of(User user, RequestInfo request, String fieldSelector) {
    var attributes = of(user, request);
    if (!SELECTOR_VERBS.contains(attributes.verb)) {
      return attributes.verb.equals("deletecollection") ? attributes.withSelected(selected(fieldSelector)) : attributes;
    }
    var selected = selected(fieldSelector);
    var name = attributes.name.isEmpty() ? selected.getOrDefault("metadata.name", "") : attributes.name;
    return attributes.withName(name).withSelected(selected);
  }

  /** Returns the equality terms of a field selector. Ignores other terms; a malformed selector is rejected later. */
  public static Map<String, String> selected(String fieldSelector) {
    var selected = new HashMap<String, String>();
    for (var term : fieldSelector.split(",", -1)) {
      var found = EQUALITY_TERM.matcher(term);
      if (found.matches()) {
        selected.putIfAbsent(found.group(1), found.group(2));
      }
    }
    return selected;
  }

  private Attributes withName(String known) {
    return new Attributes(user, verb, group, version, resource, subresource, namespace, known, path, selected);
  }

  /** Returns a copy with the given required field values. */
  public Attributes withSelected(Map<String, String> fields) {
    return new Attributes(user, verb, group, version, resource, subresource, namespace, name, path, fields);
  }

  /** Returns a copy with the verb create, for an update that turns out to create the object. */
  public Attributes asCreate() {
    return new Attributes(user, "create", group, version, resource, subresource, namespace, name, path, Map.of());
  }

  /** Returns a further permission that is needed: a WebSocket to a container is a GET, but also requires create. */
  public Optional<Attributes> implied(Release release) {
    boolean opensStream = verb.equals("get") && group.isEmpty() && resource.equals("pods")
        && POD_STREAMS.contains(subresource);
    return opensStream && release.has(Feature.AUTHORIZE_POD_WEBSOCKET_UPGRADE_CREATE_PERMISSION)
        ? Optional.of(asCreate()) : Optional.empty();
  }

  Attributes withVerb(String other) {
    return new Attributes(user, other, group, version, resource, subresource, namespace, name, path, selected);
  }

  public static Attributes ofPath(User user, String verb, String path) {
    return new Attributes(user, verb, "", "", "", "", "", "", path, Map.of());
  }

  /** Returns the attributes for a resource, or resource/subresource, in any version. */
  public static Attributes ofResource(
      User user, String verb, String group, String resource, String namespace, String name) {
    int slash = resource.indexOf('/');
    return new Attributes(user, verb, group, "*", slash < 0 ? resource : resource.substring(0, slash),
        slash < 0 ? "" : resource.substring(slash + 1), namespace, name, "", Map.of());
  }

  public boolean isResource() {
    return path.isEmpty();
  }

  /** Returns for example {@code pods/exec}. */
  public String resourceAndSub() {
    return subresource.isEmpty() ? resource : resource + "/" + subresource;
  }
}
