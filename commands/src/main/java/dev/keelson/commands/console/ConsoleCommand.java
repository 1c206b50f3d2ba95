package dev.keelson.commands.console;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.base.GoDialer;
import dev.keelson.base.Sha256;
import dev.keelson.base.UserError;
import dev.keelson.commands.addons.ClusterOptions;
import dev.keelson.console.ConsoleFiles;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.session.ConsoleLogin;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.serving.http.client.Sockets;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Servers;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code keelson console}. */
@Command(
    name = "console",
    mixinStandardHelpOptions = true,
    description = "Opens the web console with a one-time link, as the user of the kubeconfig.",
    footer = {
        "",
        "By default, it uses the cluster in $KUBECONFIG, or else that of this server, or else the local cluster of"
            + " \"keelson up\". It starts no browser as root."
    })
public final class ConsoleCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Mixin
  private ClusterOptions cluster = new ClusterOptions();

  @Option(names = {"--url", "--no-open"}, description = "Print only the link, and do not start a browser.")
  private boolean isBare;

  @Option(names = {"-n", "--namespace"}, paramLabel = "NAME",
      description = "Namespace to open (default: that of the kubeconfig's context, or all if that is \"default\").")
  private @Nullable String namespace;

  @Override
  public Integer call() throws IOException {
    var command = requireNonNull(spec).commandLine();
    if (cluster.flagsGiven() > 1) {
      throw new ParameterException(command, "give either --kubeconfig or --dir");
    }
    var file = cluster.kubeconfig(MachineLayout.SYSTEM, System.getenv());
    var page = firstPage(file, namespace);
    var config = Kubeconfig.read(file);
    var ticket = createTicket(config);
    var link = config.server() + page + "#ticket="
        + URLEncoder.encode(ticket.path("ticket").asText(), StandardCharsets.UTF_8);
    command.getOut().println(link);
    command.getOut().flush();
    if (isBare) {
      return 0;
    }
    var err = command.getErr();
    err.printf("%nThis link logs in as %s. It works once, within %d minutes.%n", ticket.path("user").asText(),
        ticket.path("expiresInSeconds").asLong() / 60);
    if (!Kubeconfig.authorities(file).isEmpty()) {
      err.printf("A browser that does not know the cluster's CA shows a warning. Continue (\"Advanced\") if the"
          + " certificate has this SHA-256 fingerprint:%n  %s%n", fingerprint(config));
    }
    err.println(Browser.open(link, System.getenv(), System.getProperty("user.name"))
        ? "Starting the browser. If it does not show the console, paste the link into it."
        : "Open the link in a browser.");
    return 0;
  }

  /** Returns the link's path and query. Without a namespace, the console shows all, or one that the user may read. */
  static String firstPage(Path kubeconfig, @Nullable String requested) throws IOException {
    var name = requested == null ? Kubeconfig.namespace(kubeconfig) : requested;
    if (!Names.labelErrors(name).isEmpty()) {
      throw new UserError("invalid namespace in " + (requested == null ? kubeconfig.toString() : "--namespace")
          + ": use up to 63 lowercase letters, digits and inner hyphens");
    }
    return requested == null && name.equals("default") ? ConsoleFiles.ROOT : ConsoleFiles.ROOT + "?namespace=" + name;
  }

  private static JsonNode createTicket(Kubeconfig config) {
    try (var transport = HttpsTransport.withLongTimeouts(config, "keelson", Servers.LONG_TIMEOUT)) {
      return new RestClient(transport).post(ConsoleLogin.TICKETS_PATH, JsonNodeFactory.instance.objectNode());
    } catch (Refusal refusal) {
      // Every authenticated user may create a ticket, so a server that checks a permission lacks the route.
      if (refusal.code() == 404 || refusal.text().contains("cannot post path")) {
        throw new UserError(config.server() + " offers no login link: it runs with --console=false or is an older"
            + " version, or the kubeconfig has neither a client certificate nor a token");
      }
      throw refusal;
    }
  }

  /** Returns the SHA-256 of the serving certificate, after verifying it with the kubeconfig's CA. */
  private static String fingerprint(Kubeconfig config) throws IOException {
    var server = URI.create(config.server()).toURL();
    var host = server.getHost().replaceAll("[\\[\\]]", "");
    int port = server.getPort() < 0 ? server.getDefaultPort() : server.getPort();
    try (var plain = GoDialer.connect(host, port, Servers.LONG_TIMEOUT);
        var socket = Sockets.startTls(config.tls(), plain, host, true, Servers.LONG_TIMEOUT)) {
      return Sha256.hex(socket.getSession().getPeerCertificates()[0].getEncoded());
    } catch (CertificateEncodingException broken) {
      throw new IOException("failed to encode the certificate of " + config.server(), broken);
    }
  }
}
