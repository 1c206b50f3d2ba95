package dev.keelson.agent.program.crictl;

import dev.keelson.agent.runtime.config.Labels;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.CriJson;
import dev.keelson.agent.runtime.cri.proto.Container;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.base.UserError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code crictl ps}. */
@Command(name = "ps", description = "Lists running containers, newest first.")
public final class PsCommand extends RuntimeCommand {
  @Option(names = {"-a", "--all"}, description = "Also show containers that are not running.")
  private boolean all;

  @Option(names = {"-s", "--state"}, paramLabel = "STATE",
      description = "Select by state: created, running, exited or unknown.")
  private String wantedState = "";

  @Option(names = {"-p", "--pod"}, paramLabel = "ID",
      description = "Select by the pod's ID, or by its first characters.")
  private String podPrefix = "";

  @Option(names = "--image", paramLabel = "IMAGE", description = "Select by the image's name or ID.")
  private String wantedImage = "";

  @Option(names = {"-r", "--resolve-image-path"}, description = "Show the names of images instead of their IDs.")
  private boolean showsImageNames;

  @Mixin
  private FilterFlags filter = new FilterFlags();

  @Mixin
  private ListFlags list = new ListFlags();

  @Override
  void run(Cri cri, Terminal terminal) throws CriFailure, IOException {
    if (!List.of("", "created", "running", "exited", "unknown").contains(wantedState.toLowerCase(Locale.ROOT))) {
      throw new UserError("--state must be created, running, exited or unknown, not '" + wantedState + "'");
    }
    var containers = select(cri);
    var out = terminal.out();
    var kind = new ListFlags.Kind<Container>(
        "containers", CriJson::of, Container::getId, each -> describe(terminal, each));
    list.print(out, containers, kind, () -> rows(containers, cri, terminal));
  }

  private List<List<String>> rows(List<Container> containers, Cri cri, Terminal terminal) throws CriFailure {
    var rows = new ArrayList<List<String>>();
    rows.add(List.of("CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD ID", "POD", "NAMESPACE"));
    for (var each : containers) {
      rows.add(List.of(list.id(each.getId()), image(cri, each),
          Formats.ago(each.getCreatedAt(), terminal.clock().instant()), state(each), each.getMetadata().getName(),
          Integer.toString(each.getMetadata().getAttempt()), list.id(each.getPodSandboxId()),
          each.getLabelsOrDefault(Labels.POD_NAME, "unknown"), namespace(each)));
    }
    return rows;
  }

  private List<Container> select(Cri cri) throws CriFailure {
    var imageId = wantedImage.isEmpty() ? Optional.<String>empty() : imageId(cri, wantedImage);
    var selected = new ArrayList<Container>();
    for (var each : cri.containers().list()) {
      if (matches(each) && (wantedImage.isEmpty()
          || (imageId.isPresent() && imageId.equals(imageId(cri, each.getImage().getImage()))))) {
        selected.add(each);
      }
    }
    return filter.newestFirst(selected.stream(), Container::getCreatedAt);
  }

  private boolean matches(Container container) {
    boolean hasState = wantedState.isEmpty() ? all || filter.isLimited() || state(container).equals("Running")
        : wantedState.equalsIgnoreCase(state(container));
    return hasState && container.getPodSandboxId().startsWith(podPrefix) && filter.matches(
        container.getId(), container.getMetadata().getName(), namespace(container), container.getLabelsMap());
  }

  private static Optional<String> imageId(Cri cri, String name) throws CriFailure {
    return cri.images().find(name).map(Image::getId);
  }

  private String image(Cri cri, Container container) throws CriFailure {
    var image = container.getImage().getImage();
    var named = showsImageNames
        ? cri.images().find(image).filter(found -> found.getRepoTagsCount() > 0) : Optional.<Image>empty();
    return named.map(found -> found.getRepoTags(0)).orElse(image.startsWith("sha256:") ? list.id(image) : image);
  }

  private static void describe(Terminal terminal, Container container) {
    var out = terminal.out();
    out.println("ID: " + container.getId());
    out.println("PodID: " + container.getPodSandboxId());
    out.println("Namespace: " + namespace(container));
    out.println("Name: " + container.getMetadata().getName());
    out.println("Attempt: " + container.getMetadata().getAttempt());
    out.println("State: " + state(container));
    out.println("Image: " + container.getImage().getImage());
    out.println("Created: " + Formats.ago(container.getCreatedAt(), terminal.clock().instant()));
    Formats.printPairs(out, "Labels", container.getLabelsMap());
    Formats.printPairs(out, "Annotations", container.getAnnotationsMap());
    out.println();
  }

  private static String namespace(Container container) {
    return container.getLabelsOrDefault(Labels.POD_NAMESPACE, "unknown");
  }

  private static String state(Container container) {
    return switch (container.getState()) {
      case CONTAINER_CREATED -> "Created";
      case CONTAINER_RUNNING -> "Running";
      case CONTAINER_EXITED -> "Exited";
      case CONTAINER_UNKNOWN, UNRECOGNIZED -> "Unknown";
    };
  }
}
