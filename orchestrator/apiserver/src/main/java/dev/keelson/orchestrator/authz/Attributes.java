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
 * What a user wants to do: a verb on a resource, or on another path.
 *
 * @param version of the API; nobody's rules ask for it, reviews show it
 * @param subresource may be empty
 * @param namespace empty for cluster scope
 * @param name empty for the whole collection, and for objects whose name is not known yet
 * @param path empty for resources
 * @param selected values that a list, a watch or a deletecollection demands of fields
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
  private static final Set<String> SELECTING = Set.of("list", "watch");
  private static final Pattern SELECTED = Pattern.compile("([^=!]+)==?([^=!/%]+)");

  public Attributes {
    selected = Map.copyOf(selected);
  }

  /** What a request wants. */
  public static Attributes of(User user, RequestInfo request) {
    return request.target()
        .map(target -> new Attributes(user, request.verb(), target.version().group(), target.version().version(),
            target.resource(), target.subresource(), target.namespace(), target.name(), "", Map.of()))
        .orElseGet(() -> ofPath(user, request.verb(), request.path()));
  }

  /**
   * What a list or a watch wants that selects by fields. Where it selects one object by its name, rules with
   * resourceNames, and nodes, are asked for that name (apiserver's RequestInfoFactory).
   *
   * @param fieldSelector as in the query; may be empty
   */
  public static Attributes of(User user, RequestInfo request, String fieldSelector) {
    var attributes = of(user, request);
    if (!SELECTING.contains(attributes.verb)) {
      return attributes.verb.equals("deletecollection") ? attributes.selecting(selected(fieldSelector)) : attributes;
    }
    var selected = selected(fieldSelector);
    var name = attributes.name.isEmpty() ? selected.getOrDefault("metadata.name", "") : attributes.name;
    return attributes.named(name).selecting(selected);
  }

  /** What it leaves open is not among them; one that is no selector is refused later. */
  public static Map<String, String> selected(String fieldSelector) {
    var selected = new HashMap<String, String>();
    for (var term : fieldSelector.split(",", -1)) {
      var found = SELECTED.matcher(term);
      if (found.matches()) {
        selected.putIfAbsent(found.group(1), found.group(2));
      }
    }
    return selected;
  }

  private Attributes named(String known) {
    return new Attributes(user, verb, group, version, resource, subresource, namespace, known, path, selected);
  }

  /** The same of fewer objects. */
  public Attributes selecting(Map<String, String> fields) {
    return new Attributes(user, verb, group, version, resource, subresource, namespace, name, path, fields);
  }

  /** The same object, to be created: an update may come to that. */
  public Attributes creating() {
    return new Attributes(user, "create", group, version, resource, subresource, namespace, name, path, Map.of());
  }

  /** What else the request needs. A WebSocket to a container begins with GET, but is no more a read than a POST. */
  public Optional<Attributes> implied(Release release) {
    boolean opensStream = verb.equals("get") && group.isEmpty() && resource.equals("pods")
        && POD_STREAMS.contains(subresource);
    return opensStream && release.has(Feature.AUTHORIZE_POD_WEBSOCKET_UPGRADE_CREATE_PERMISSION)
        ? Optional.of(creating()) : Optional.empty();
  }

  Attributes withVerb(String other) {
    return new Attributes(user, other, group, version, resource, subresource, namespace, name, path, selected);
  }

  /** A path that is no resource. */
  public static Attributes ofPath(User user, String verb, String path) {
    return new Attributes(user, verb, "", "", "", "", "", "", path, Map.of());
  }

  /** A resource of any version. */
  public static Attributes ofResource(
      User user, String verb, String group, String resource, String namespace, String name) {
    int slash = resource.indexOf('/');
    return new Attributes(user, verb, group, "*", slash < 0 ? resource : resource.substring(0, slash),
        slash < 0 ? "" : resource.substring(slash + 1), namespace, name, "", Map.of());
  }

  public boolean isResource() {
    return path.isEmpty();
  }

  /** {@code pods/exec}. */
  public String resourceAndSub() {
    return subresource.isEmpty() ? resource : resource + "/" + subresource;
  }
}
