package dev.keelson.agent.program.crictl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.CriJson;
import dev.keelson.base.GoTime;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.value.Trees;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code crictl inspect}, {@code inspectp} and {@code inspecti}: prints a status with the runtime's own details. */
public abstract class InspectCommand extends RuntimeCommand {
  /** Go's zero time, which crictl prints for what has not happened yet. */
  private static final String NEVER = "0001-01-01T00:00:00Z";

  @Parameters(paramLabel = "ID", arity = "1..*", description = "ID, or its first characters.")
  private List<String> ids = List.of();

  @Option(names = {"-o", "--output"}, paramLabel = "FORMAT",
      description = "Output format: json, yaml or go-template (default: json).")
  private String output = "json";

  @Option(names = "--template", paramLabel = "TEXT",
      description = "Template for --output=go-template; it can only select fields, as in {{.info.pid}}.")
  private String template = "";

  @Option(names = {"-q", "--quiet"}, description = "Omit the runtime's own details.")
  private boolean quiet;

  /** @param info the runtime's details; most values are JSON */
  record Inspection(ObjectNode status, Map<String, String> info) {}

  abstract Inspection inspect(Cri cri, String id, boolean verbose) throws CriFailure;

  @Override
  final void run(Cri cri, Terminal terminal) throws CriFailure, IOException {
    if (!List.of("json", "yaml", "go-template").contains(output)) {
      throw new UserError("--output must be json, yaml or go-template, not '" + output + "'");
    }
    if (output.equals("go-template") == template.isEmpty()) {
      throw new UserError("--output=go-template and --template must be specified together");
    }
    var all = JsonNodeFactory.instance.arrayNode();
    for (var id : ids) {
      all.add(document(inspect(cri, id, !quiet)));
    }
    var document = all.size() == 1 ? all.get(0) : all;
    switch (output) {
      case "json" -> Documents.printJson(terminal.out(), document);
      case "yaml" -> Documents.printYaml(terminal.out(), document);
      default -> all.forEach(each -> Documents.printTemplate(terminal.out(), each, template));
    }
  }

  private static JsonNode document(Inspection inspection) throws IOException {
    var mapper = new ObjectMapper();
    var document = mapper.createObjectNode();
    document.set("status", inspection.status());
    for (var entry : inspection.info().entrySet()) {
      var text = entry.getValue();
      document.set(entry.getKey(),
          text.startsWith("{") ? mapper.readTree(text) : document.textNode(text.replaceAll("^\"|\"$", "")));
    }
    return Trees.sorted(document);
  }

  private static String time(long nanosSince1970) {
    return nanosSince1970 == 0 ? NEVER : GoTime.rfc3339(nanosSince1970);
  }

  /** {@code crictl inspect}. */
  @Command(name = "inspect", description = "Shows the status and configuration of containers.")
  public static final class InspectContainers extends InspectCommand {
    @Override
    Inspection inspect(Cri cri, String id, boolean verbose) throws CriFailure {
      var response = cri.containers().inspect(id, verbose);
      var status = response.getStatus();
      return new Inspection(CriJson.of(status).put("createdAt", time(status.getCreatedAt()))
          .put("startedAt", time(status.getStartedAt())).put("finishedAt", time(status.getFinishedAt())),
          response.getInfoMap());
    }
  }

  /** {@code crictl inspectp}. */
  @Command(name = "inspectp", description = "Shows the status and configuration of pod sandboxes.")
  public static final class InspectPods extends InspectCommand {
    @Override
    Inspection inspect(Cri cri, String id, boolean verbose) throws CriFailure {
      var response = cri.sandboxes().inspect(id, verbose);
      var status = response.getStatus();
      return new Inspection(CriJson.of(status).put("createdAt", time(status.getCreatedAt())), response.getInfoMap());
    }
  }

  /** {@code crictl inspecti}. */
  @Command(name = "inspecti", description = "Shows the status and configuration of images, by ID or name.")
  public static final class InspectImages extends InspectCommand {
    @Override
    Inspection inspect(Cri cri, String id, boolean verbose) throws CriFailure {
      var response = cri.images().inspect(id, verbose);
      if (!response.hasImage()) {
        throw new UserError("no such image \"" + id + "\" present; \"crictl images\" lists the images on this node");
      }
      return new Inspection(CriJson.of(response.getImage()), response.getInfoMap());
    }
  }
}
