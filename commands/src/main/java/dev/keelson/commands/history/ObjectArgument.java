package dev.keelson.commands.history;

import static java.net.URLEncoder.encode;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.GoQuote;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.discovery.Discovery;
import dev.keelson.orchestrator.client.discovery.ServedResource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * An object on the command line, as kubectl accepts it: {@code KIND/NAME} or {@code KIND NAME}.
 *
 * @param kind a kind, plural or short name, optionally followed by a dot and the group
 */
public record ObjectArgument(String kind, String name) {
  /** Empty if there are no words. */
  public static Optional<ObjectArgument> parse(CommandLine command, List<String> words) {
    if (words.isEmpty()) {
      return Optional.empty();
    }
    var joined = String.join("/", words);
    if (!joined.matches("[^/]+/[^/]+")) {
      throw new ParameterException(command, "name one object as KIND/NAME or KIND NAME, such as deployment/web");
    }
    var parts = joined.split("/", 2);
    return Optional.of(new ObjectArgument(parts[0], parts[1]));
  }

  /** Returns the resource that kubectl would use. Throws a {@link UserError} if there is none. */
  public ServedResource resource(ApiClient client) {
    return find(client).orElseThrow(() -> new UserError(unknownKind()));
  }

  /** Returns the query string that selects the object. The namespace is ignored for a cluster-scoped resource. */
  public String query(ServedResource served, String namespace) {
    return query(served.type().group(), served.type().plural(), served.namespaced() ? namespace : "");
  }

  String query(String group, String resource, String namespace) {
    return "?group=" + encode(group, UTF_8) + "&resource=" + encode(resource, UTF_8)
        + "&namespace=" + encode(namespace, UTF_8) + "&name=" + encode(name, UTF_8);
  }

  Optional<ServedResource> find(ApiClient client) {
    return Discovery.read(client).where(this::refersTo).stream().findFirst();
  }

  String unknownKind() {
    return "the server has no resource type " + GoQuote.quote(kind) + "; \"kubectl api-resources\" lists them";
  }

  /** The kind without its group. */
  String kindWithoutGroup() {
    return kind.toLowerCase(Locale.ROOT).split("\\.", 2)[0];
  }

  Optional<String> group() {
    int dot = kind.indexOf('.');
    return dot < 0 ? Optional.empty() : Optional.of(kind.substring(dot + 1).toLowerCase(Locale.ROOT));
  }

  private boolean refersTo(ServedResource served) {
    var type = served.type();
    return (type.plural().equals(kindWithoutGroup()) || type.kind().equalsIgnoreCase(kindWithoutGroup())
        || served.aliases().contains(kindWithoutGroup())) && group().map(type.group()::equals).orElse(true);
  }

  @Override
  public String toString() {
    return kind + "/" + name;
  }
}
