package dev.keelson.orchestrator.operations.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Product;
import dev.keelson.orchestrator.object.KubeletNodes;
import dev.keelson.orchestrator.types.core.v1.NodeSystemInfo;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the releases of servers and agents, and the data format. Mixed releases are not a problem. */
public final class VersionFindings implements StatusSection {
  /** The label for releases that do not report their version. */
  public static final String EARLIER = "an earlier release";
  private static final Pattern AGENT = Pattern.compile(".*\\+keelson\\.(.+)");

  /** The release of a node's agent; empty for hollow nodes and for other kubelets. */
  public static Optional<String> ofAgent(NodeSystemInfo nodeInfo) {
    var agent = AGENT.matcher(nodeInfo.kubeletVersion());
    return agent.matches() ? Optional.of(Product.packageVersion(agent.group(1)))
        : Optional.of(EARLIER).filter(_ -> KubeletNodes.isEarlierAgent(nodeInfo));
  }

  @Override
  public void check(Report report, ServerView view) {
    var reports = view.members().stream().filter(ClusterMember::responds).map(ClusterMember::report).toList();
    var servers = reports.stream().map(facts -> facts.isEmpty() ? EARLIER : facts.path("version").asText());
    var agents = report.list("nodes").valueStream().map(node -> node.path("release").asText(""));
    var versions = report.document().putObject("versions");
    count(servers, versions.putObject("servers"));
    count(agents, versions.putObject("agents"));
    versions.put("mixed", Stream.of("servers", "agents").flatMap(role -> versions.path(role).propertyStream())
        .map(Map.Entry::getKey).distinct().count() > 1);
    reports.stream().filter(facts -> facts.has("format")).mapToInt(facts -> facts.path("format").asInt()).max()
        .ifPresent(format -> versions.put("dataFormat", format));
  }

  private static void count(Stream<String> releases, ObjectNode into) {
    releases.filter(release -> !release.isEmpty())
        .collect(Collectors.groupingBy(release -> release, TreeMap::new, Collectors.counting())).forEach(into::put);
  }

  @Override
  public String label() {
    return "Versions";
  }

  @Override
  public Optional<String> summary(JsonNode report) {
    var versions = report.path("versions");
    if (!versions.has("dataFormat")) {
      return Optional.empty();
    }
    var releases = !versions.path("mixed").asBoolean()
        ? "all " + versions.path("servers").propertyStream().map(Map.Entry::getKey).findFirst().orElse("unknown")
        : Stream.of("servers", "agents").filter(role -> !versions.path(role).isEmpty())
            .map(role -> role + " " + counts(versions.path(role))).collect(Collectors.joining("; ", "mixed: ", ""));
    return Optional.of(releases + "; data format " + versions.path("dataFormat").asInt());
  }

  private static String counts(JsonNode releases) {
    return releases.propertyStream().map(each -> each.getKey() + " (" + each.getValue().asInt() + ")")
        .collect(Collectors.joining(", "));
  }
}
