package dev.keelson.agent.program.crictl;

import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.CriJson;
import dev.keelson.agent.runtime.cri.proto.PodSandbox;
import dev.keelson.agent.runtime.cri.proto.PodSandboxState;
import dev.keelson.base.GoTime;
import dev.keelson.base.UserError;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code crictl pods}. */
@Command(name = "pods", description = "Lists pod sandboxes, newest first.")
public final class PodsCommand extends RuntimeCommand {
  @Option(names = {"-s", "--state"}, paramLabel = "STATE", description = "Select by state: ready or notready.")
  private String wantedState = "";

  @Mixin
  private FilterFlags filter = new FilterFlags();

  @Mixin
  private ListFlags list = new ListFlags();

  @Override
  void run(Cri cri, Terminal terminal) throws CriFailure, IOException {
    if (!List.of("", "ready", "notready").contains(wantedState.toLowerCase(Locale.ROOT))) {
      throw new UserError("--state must be ready or notready, not '" + wantedState + "'");
    }
    var pods = filter.newestFirst(cri.sandboxes().list().stream().filter(this::matches), PodSandbox::getCreatedAt);
    var out = terminal.out();
    var kind = new ListFlags.Kind<PodSandbox>(
        "items", CriJson::of, PodSandbox::getId, each -> describe(out, each));
    list.print(out, pods, kind, () -> rows(pods, terminal));
  }

  private List<List<String>> rows(List<PodSandbox> pods, Terminal terminal) {
    var rows = new ArrayList<List<String>>();
    rows.add(List.of("POD ID", "CREATED", "STATE", "NAME", "NAMESPACE", "ATTEMPT", "RUNTIME"));
    pods.forEach(pod -> rows.add(List.of(list.id(pod.getId()),
        Formats.ago(pod.getCreatedAt(), terminal.clock().instant()), state(pod), pod.getMetadata().getName(),
        pod.getMetadata().getNamespace(), Integer.toString(pod.getMetadata().getAttempt()), runtime(pod))));
    return rows;
  }

  private boolean matches(PodSandbox pod) {
    return (wantedState.isEmpty() || wantedState.equalsIgnoreCase(state(pod))) && filter.matches(
        pod.getId(), pod.getMetadata().getName(), pod.getMetadata().getNamespace(), pod.getLabelsMap());
  }

  private static void describe(PrintStream out, PodSandbox pod) {
    var metadata = pod.getMetadata();
    out.println("ID: " + pod.getId());
    out.println("Name: " + metadata.getName());
    out.println("UID: " + metadata.getUid());
    out.println("Namespace: " + metadata.getNamespace());
    if (metadata.getAttempt() != 0) {
      out.println("Attempt: " + metadata.getAttempt());
    }
    out.println("Status: " + state(pod));
    out.println("Created: " + GoTime.rfc3339(pod.getCreatedAt()).replace('T', ' ').replace("Z", " +0000 UTC"));
    Formats.printPairs(out, "Labels", pod.getLabelsMap());
    Formats.printPairs(out, "Annotations", pod.getAnnotationsMap());
    out.println("Runtime: " + runtime(pod));
    out.println();
  }

  private static String state(PodSandbox pod) {
    return pod.getState() == PodSandboxState.SANDBOX_READY ? "Ready" : "NotReady";
  }

  private static String runtime(PodSandbox pod) {
    return pod.getRuntimeHandler().isEmpty() ? "(default)" : pod.getRuntimeHandler();
  }
}
