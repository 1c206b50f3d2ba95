package dev.keelson.localcluster.kubeconfig;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import dev.keelson.base.TextFile;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.orchestrator.codec.SettingsFile;
import dev.keelson.orchestrator.types.clientcmd.v1.Cluster;
import dev.keelson.orchestrator.types.clientcmd.v1.Config;
import dev.keelson.orchestrator.types.clientcmd.v1.NamedAuthInfo;
import dev.keelson.orchestrator.types.clientcmd.v1.NamedCluster;
import dev.keelson.orchestrator.types.clientcmd.v1.NamedContext;
import dev.keelson.orchestrator.types.clientcmd.v1.NamedExtension;
import dev.keelson.orchestrator.view.KeyedList;
import dev.keelson.orchestrator.view.ListView;
import dev.keelson.orchestrator.view.View;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Edits a kubeconfig in memory. A local cluster has a cluster, a user and a context entry with the same name. An
 * extension of the cluster entry records its directory, so that other entries are never replaced or removed.
 */
final class Contexts {
  private static final String NAME = "keelson";
  private static final String EXTENSION = "keelson.dev/local-cluster";

  private final Config config;

  private Contexts(Config config) {
    this.config = config;
  }

  /** An empty file has no entries. */
  static Contexts parse(TextFile file) throws IOException {
    if (file.firstLine() == 0) {
      return new Contexts(Config.empty().setApiVersion("v1").setKind("Config"));
    }
    var config = Config.of(new SettingsFile(file).object());
    if ((config.hasKind() && !config.kind().equals("Config"))
        || lists(config).map(ListView::json)
            .anyMatch(list -> list.isObject() || (list.isValueNode() && !list.isNull()))) {
      throw file.error(0, "this is not a kubeconfig");
    }
    if (file.lines().stream().skip(file.firstLine()).anyMatch(line -> line.startsWith("---"))) {
      throw file.error(0, "it has several YAML documents, of which all but the first would be lost");
    }
    return new Contexts(config);
  }

  private static Stream<KeyedList<?>> lists(Config config) {
    return Stream.of(config.clusters(), config.contexts(), config.users());
  }

  /**
   * Adds or replaces the entries of a cluster, and makes its context the current one.
   *
   * @param administrator the kubeconfig that a server has written
   * @param exists whether a directory still has a cluster; the name of a deleted cluster is reused
   * @return the name of the context
   */
  String add(Layout layout, Contexts administrator, Predicate<Path> exists) {
    var own = layout.directory();
    boolean isFree = lists(config).allMatch(list -> list.find(NAME).isEmpty())
        || directory(NAME).filter(other -> other.equals(own) || !exists.test(other)).isPresent();
    var name = ownNames(own).stream().findFirst().orElse(isFree ? NAME : NAME + "-" + layout.name().substring(1));
    var cluster = Cluster.empty();
    administrator.config.clusters().stream().findFirst()
        .ifPresent(first -> cluster.setCertificateAuthorityDataText(first.cluster().certificateAuthorityDataText()));
    cluster.editExtensions().add(NamedExtension.empty().setName(EXTENSION)
        .setExtension(JsonNodeFactory.instance.objectNode().put("directory", own.toString())));
    findOrAdd(config.editClusters(), name, NamedCluster.empty()::setName)
        .setCluster(cluster.setServer(layout.apiUrl(0)));
    // Edits the existing context, to keep a namespace that the user has set.
    findOrAdd(config.editContexts(), name, NamedContext.empty()::setName).editContext().setCluster(name).setUser(name);
    findOrAdd(config.editUsers(), name, NamedAuthInfo.empty()::setName)
        .setUser(administrator.config.users().stream().findFirst().orElse(NamedAuthInfo.ABSENT).user());
    config.setCurrentContext(name);
    return name;
  }

  /** Removes the entries of a cluster, and returns whether there were any. */
  boolean remove(Path directory) {
    var names = ownNames(directory);
    config.clusters().removeIf(entry -> names.contains(entry.name()));
    config.contexts().removeIf(entry -> names.contains(entry.name()));
    config.users().removeIf(entry -> names.contains(entry.name()));
    if (names.contains(config.currentContext())) {
      config.setCurrentContext("");
    }
    return !names.isEmpty();
  }

  private List<String> ownNames(Path directory) {
    return config.clusters().stream().map(NamedCluster::name)
        .filter(name -> directory(name).equals(Optional.of(directory))).toList();
  }

  private Optional<Path> directory(String name) {
    return config.clusters().find(name).flatMap(entry -> entry.cluster().extensions().find(EXTENSION))
        .map(entry -> Path.of(entry.extension().path("directory").asText()));
  }

  private static <T extends View> T findOrAdd(KeyedList<T> list, String name, Function<String, T> create) {
    return list.find(name).orElseGet(() -> {
      list.add(create.apply(name));
      return list.getLast();
    });
  }

  String yaml() throws IOException {
    return new YAMLMapper(YAMLFactory.builder().stringQuotingChecker(new Quoting())
        .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER).disable(YAMLGenerator.Feature.SPLIT_LINES)
        .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES).build()).writeValueAsString(config.json());
  }

  /** Jackson's own rule would turn texts such as 0123 or 1e3 into numbers. */
  private static final class Quoting extends StringQuotingChecker.Default {
    @Override
    public boolean needToQuoteValue(String value) {
      return !value.matches("[A-Za-z/][\\w./:@+=-]*(?<!:)") || isReservedKeyword(value);
    }
  }
}
