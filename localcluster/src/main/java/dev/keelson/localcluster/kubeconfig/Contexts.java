package dev.keelson.localcluster.kubeconfig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import dev.keelson.base.TextFile;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.orchestrator.codec.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The content of a kubeconfig. A local cluster has a cluster, a user and a context of one name in it; an extension of
 * the cluster names its directory, so that entries of others are never replaced or removed.
 */
final class Contexts {
  private static final String NAME = "keelson";
  private static final String EXTENSION = "keelson.dev/local-cluster";
  private static final List<String> LISTS = List.of("clusters", "contexts", "users");
  private static final String CURRENT = "current-context";

  private final ObjectNode tree;

  private Contexts(ObjectNode tree) {
    this.tree = tree;
  }

  /** An empty file has no entries. */
  static Contexts parse(TextFile file) throws IOException {
    if (file.firstLine() == 0) {
      return new Contexts(JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Config"));
    }
    var tree = new SettingsFile(file).object();
    if (!tree.path("kind").asText("Config").equals("Config")
        || LISTS.stream().anyMatch(list -> tree.hasNonNull(list) && !tree.path(list).isArray())) {
      throw file.error(0, "this is not a kubeconfig");
    }
    if (file.lines().stream().skip(file.firstLine()).anyMatch(line -> line.startsWith("---"))) {
      throw file.error(0, "it has several YAML documents, of which all but the first would be lost");
    }
    return new Contexts(tree);
  }

  /**
   * Adds or replaces the entries of a cluster, and makes its context the current one.
   *
   * @param administrator the kubeconfig that a server has written
   * @param exists whether a directory still has a cluster; the name of one that is gone is taken over
   * @return the name of the context
   */
  String add(Layout layout, Contexts administrator, Predicate<Path> exists) {
    var own = layout.directory();
    boolean isFree = LISTS.stream().allMatch(list -> entry(list, NAME).isEmpty())
        || directory(NAME).filter(other -> other.equals(own) || !exists.test(other)).isPresent();
    var name = ownNames(own).stream().findFirst().orElse(isFree ? NAME : NAME + "-" + layout.name().substring(1));
    var cluster = put("clusters", name).putObject("cluster");
    cluster.set("certificate-authority-data", administrator.tree.at("/clusters/0/cluster/certificate-authority-data"));
    cluster.putArray("extensions").addObject().put("name", EXTENSION).putObject("extension")
        .put("directory", own.toString());
    cluster.put("server", layout.apiUrl(0));
    // The user may have chosen a namespace for it.
    put("contexts", name).withObjectProperty("context").put("cluster", name).put("user", name);
    put("users", name).set("user", administrator.tree.at("/users/0/user"));
    tree.put(CURRENT, name);
    return name;
  }

  /** False if it has no entries of that cluster. */
  boolean remove(Path directory) {
    var names = ownNames(directory);
    for (var list : LISTS) {
      if (tree.path(list) instanceof ArrayNode entries) {
        entries.removeIf(entry -> names.contains(entry.path("name").asText()));
      }
    }
    if (names.contains(tree.path(CURRENT).asText())) {
      tree.put(CURRENT, "");
    }
    return !names.isEmpty();
  }

  private List<String> ownNames(Path directory) {
    return tree.path("clusters").valueStream().map(entry -> entry.path("name").asText())
        .filter(name -> directory(name).equals(Optional.of(directory))).toList();
  }

  private Optional<Path> directory(String name) {
    return entry("clusters", name).stream().flatMap(entry -> entry.at("/cluster/extensions").valueStream())
        .filter(extension -> extension.path("name").asText().equals(EXTENSION))
        .map(extension -> Path.of(extension.at("/extension/directory").asText())).findFirst();
  }

  private Optional<JsonNode> entry(String list, String name) {
    return tree.path(list).valueStream().filter(entry -> entry.path("name").asText().equals(name)).findFirst();
  }

  private ObjectNode put(String list, String name) {
    return (ObjectNode) entry(list, name).orElseGet(() -> tree.withArrayProperty(list).addObject().put("name", name));
  }

  String yaml() throws IOException {
    return new YAMLMapper(YAMLFactory.builder().stringQuotingChecker(new Quoting())
        .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER).disable(YAMLGenerator.Feature.SPLIT_LINES)
        .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES).build()).writeValueAsString(tree);
  }

  /** Jackson's own rule would turn texts such as 0123 or 1e3 into numbers. */
  private static final class Quoting extends StringQuotingChecker.Default {
    private static final long serialVersionUID = 1;

    @Override
    public boolean needToQuoteValue(String value) {
      return !value.matches("[A-Za-z/][\\w./:@+=-]*(?<!:)") || isReservedKeyword(value);
    }
  }
}
