package dev.keelson.setup.certs;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.operations.certs.ListedCertificate;
import dev.keelson.orchestrator.operations.certs.ServerCertificates;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code keelson certs}: lists certificates. It reads files only, so it also works when a certificate has expired. */
@Command(
    name = "certs",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Lists this machine's certificates with their expiry, and rotates the cluster's keys.",
    subcommands = {RotateCommand.Authorities.class, RotateCommand.TokenKey.class, RotateAllCommand.class},
    footer = {"", "Example: keelson certs rotate-ca"})
public final class CertsCommand implements Callable<Integer> {
  private static final String ROW = "%-32s%-22s%-11s%s\n";

  @Spec
  private @Nullable CommandSpec spec;

  @Option(names = "--cert-dir", paramLabel = "DIR",
      description = "Certificate directory of a server (default: this machine's server and node).")
  private @Nullable Path certDir;

  @Option(names = {"-o", "--output"}, paramLabel = "FORMAT",
      description = "Output format: text or json (default: text).")
  private String format = "text";

  @Override
  public Integer call() throws IOException {
    var command = requireNonNull(spec).commandLine();
    if (!List.of("text", "json").contains(format)) {
      throw new ParameterException(command, "--output must be text or json, not '" + format + "'");
    }
    var listed = certDir == null
        ? ofMachine(MachineLayout.SYSTEM) : new ServerCertificates(certDir, _ -> Optional.empty()).list();
    if (listed.isEmpty()) {
      throw new UserError(certDir != null ? "found no certificates in " + certDir + ": give a server's --cert-dir"
          : "found no certificates on this machine: run the command as root on a server or node, or give --cert-dir");
    }
    var now = SystemTime.CLOCK.instant();
    command.getOut().print(format.equals("json") ? json(listed, now) : text(listed, now));
    command.getOut().flush();
    return listed.stream().allMatch(each -> each.expires().isPresent()) ? 0 : 1;
  }

  static List<ListedCertificate> ofMachine(MachineLayout layout) throws IOException {
    var config = MachineConfig.read(layout);
    var installation = Installation.read(layout);
    var listed = new ArrayList<>(new ServerCertificates(installation.certDir(),
        flag -> config.server(flag).filter(text -> !text.isEmpty()).map(layout.root()::resolve)).list());
    for (var file : installation.membership().kubeconfigs().stream().limit(1).toList()) {
      listed.add(ListedCertificate.read("node", file, "", ServerCertificates::kubeconfigCertificate));
      listed.add(ListedCertificate.read("node/ca", file, "run \"keelson certs rotate-ca\" on a server", own ->
          Kubeconfig.authorities(own).stream().findFirst()
              .orElseThrow(() -> new IOException(own + " has no CA"))));
    }
    var serving = installation.agentData().resolve("pki/serving.pem");
    if (Files.exists(serving)) {
      listed.add(ListedCertificate.read("node/serving", serving, "", own -> Certificates.read(own).getFirst()));
    }
    return listed;
  }

  static String text(List<ListedCertificate> listed, Instant now) {
    var text = new StringBuilder(ROW.formatted("CERTIFICATE", "EXPIRES", "DAYS LEFT", "RENEWS ITSELF"));
    for (var each : listed) {
      var renewal = each.renewsItself() ? "yes" : "no: " + each.remedy();
      text.append(each.expires().map(end -> ROW.formatted(each.name(), end,
          end.isAfter(now) ? Duration.between(now, end).toDays() : "expired", renewal))
          .orElseGet(() -> ROW.formatted(each.name(), "unreadable", "-", each.error())));
    }
    return text.toString();
  }

  private static String json(List<ListedCertificate> listed, Instant now) {
    var document = JsonNodeFactory.instance.objectNode();
    var rows = document.putArray("certificates");
    for (var each : listed) {
      var row = rows.addObject().put("name", each.name()).put("file", each.file().toString());
      each.expires().ifPresentOrElse(
          end -> row.put("expires", end.toString()).put("daysLeft", Duration.between(now, end).toDays()),
          () -> row.put("error", each.error()));
      row.put("renewsItself", each.renewsItself()).put("remedy", each.remedy());
    }
    return document.toPrettyString() + "\n";
  }
}
