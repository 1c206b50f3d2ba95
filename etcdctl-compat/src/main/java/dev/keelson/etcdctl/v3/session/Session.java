package dev.keelson.etcdctl.v3.session;

import com.google.protobuf.MessageLite;
import dev.keelson.discovery.Discovery;
import dev.keelson.etcdctl.command.Arguments;
import dev.keelson.etcdctl.grpc.MessageLimits;
import dev.keelson.etcdctl.grpc.Rpc;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.terminal.Handover;
import dev.keelson.etcdctl.terminal.Terminal;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.tls.TlsFiles;
import dev.keelson.etcdctl.v3.client.Client;
import dev.keelson.etcdctl.v3.client.ClientSettings;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.client.RetryLog;
import dev.keelson.etcdctl.v3.client.Security;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.Reporter;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One run of a command. The client and the reporter are created on first use, because etcdctl checks the environment
 * and {@code --write-out} only then, so errors in the arguments are reported first. The main thread owns it; other
 * threads use it only after {@link #client} has been called.
 */
public final class Session implements AutoCloseable {
  private final Terminal terminal;
  private Arguments arguments;
  private boolean environmentApplied;
  private @Nullable Client client;
  private @Nullable Reporter reporter;

  public Session(Terminal terminal, Arguments arguments) {
    this.terminal = terminal;
    this.arguments = arguments;
  }

  public Terminal terminal() {
    return terminal;
  }

  public Handover handover() {
    return Handover.of(terminal.environment());
  }

  public Arguments arguments() {
    return arguments;
  }

  public List<String> words() {
    return arguments.words();
  }

  public Client client() throws InterruptedException {
    if (client == null) {
      applyEnvironment();
      var endpoints = endpoints();
      if (endpoints.isEmpty()) {
        throw new Failure(ExitCode.BAD_CONNECTION, "etcdclient: no available endpoints");
      }
      var token = token();
      var created = new Client(settings(endpoints), new RetryLog(terminal, SecureRandom::new), terminal.time());
      if (!token.isEmpty()) {
        created.useToken(token);
      }
      created.resume(handover());
      reporter();
      client = created;
      logIn(created);
    }
    return client;
  }

  private String token() {
    var token = arguments.text("auth-jwt-token").strip();
    if (token.isEmpty()) {
      return token;
    }
    if (!arguments.text("user").isEmpty() || !arguments.text("password").isEmpty()) {
      throw Failure.badArguments("--auth-jwt-token cannot be combined with --user or --password");
    }
    if (!token.matches("[ -~]+")) {
      throw Failure.badArguments("--auth-jwt-token must contain only printable ASCII characters");
    }
    return token;
  }

  private void logIn(Client created) throws InterruptedException {
    try {
      created.logIn(deadline());
    } catch (RpcException refused) {
      throw new Failure(ExitCode.BAD_CONNECTION, ErrorText.of(refused.status()));
    }
  }

  private void applyEnvironment() {
    if (!environmentApplied) {
      var environment = new EnvironmentFlags(terminal);
      arguments = environment.addTo(arguments);
      if (arguments.bool("debug")) {
        environment.show(arguments);
      }
      environmentApplied = true;
    }
  }

  /** Returns the endpoints from the SRV records of --discovery-srv, or else from --endpoints. */
  private List<String> endpoints() {
    var domain = arguments.text("discovery-srv");
    if (domain.isEmpty()) {
      return arguments.texts("endpoints");
    }
    try {
      var found = new Discovery(domain, arguments.text("discovery-srv-name"))
          .clientUrls(arguments.bool("insecure-discovery"), terminal::printError);
      return found.isEmpty() ? arguments.texts("endpoints") : found;
    } catch (IOException unknown) {
      throw Failure.error(String.valueOf(unknown.getMessage()));
    }
  }

  private ClientSettings settings(List<String> endpoints) throws InterruptedException {
    return new ClientSettings(
        endpoints,
        arguments.duration("dial-timeout"),
        arguments.duration("keepalive-time"),
        arguments.duration("keepalive-timeout"),
        limits(),
        security(),
        login("user", "password"));
  }

  private MessageLimits limits() {
    long send = arguments.number("max-request-bytes");
    long receive = arguments.number("max-recv-bytes");
    if (receive > 0 && send > receive) {
      throw Failure.badArguments(
          "gRPC message recv limit (" + receive + " bytes) must be greater than send limit (" + send + " bytes)");
    }
    return new MessageLimits(limit(send), limit(receive));
  }

  private static int limit(long bytes) {
    return bytes > 0 ? (int) Math.min(bytes, Integer.MAX_VALUE) : Integer.MAX_VALUE;
  }

  public TlsFiles tlsFiles() {
    return new TlsFiles(arguments.text("cacert"), arguments.text("cert"), arguments.text("key"),
        arguments.bool("insecure-skip-tls-verify"),
        arguments.bool("insecure-discovery") ? "" : arguments.text("discovery-srv"));
  }

  private Security security() {
    var files = tlsFiles();
    if (!handover().isUnary()) { // otherwise etcdctl-quick has used the files, and checking them is slow
      files.validationError().ifPresent(error -> {
        throw Failure.badArguments(error);
      });
    }
    return new Security(files, arguments.bool("insecure-transport"));
  }

  /** Returns the credentials from these two flags, and prompts for a missing password. */
  public ClientSettings.Login login(String userFlag, String passwordFlag) throws InterruptedException {
    var user = arguments.text(userFlag);
    var password = arguments.text(passwordFlag);
    var colon = user.indexOf(':');
    if (user.isEmpty() || !password.isEmpty()) {
      return new ClientSettings.Login(user, password);
    }
    if (colon < 0) {
      return new ClientSettings.Login(user, new PasswordReader(terminal).prompt("Password: "));
    }
    return new ClientSettings.Login(user.substring(0, colon), user.substring(colon + 1));
  }

  /** Returns the value of {@code --write-out}. */
  public String format() {
    applyEnvironment();
    return arguments.text("write-out");
  }

  public Reporter reporter() {
    if (reporter == null) {
      applyEnvironment();
      reporter = Reporter.of(arguments.text("write-out"), arguments.bool("hex"), terminal.out());
    }
    return reporter;
  }

  public void report(Report report) {
    reporter().print(report);
  }

  /** Returns a deadline that is {@code --command-timeout} from now. */
  public Deadline deadline() {
    applyEnvironment();
    return Deadline.after(arguments.duration("command-timeout"), terminal.time());
  }

  /** Sends a request that is safe to retry at another endpoint. */
  public <Q extends MessageLite, A extends MessageLite> A callWithRetry(Rpc<Q, A> rpc, Q request)
      throws InterruptedException {
    try {
      return client().callWithRetry(rpc, request, deadline());
    } catch (RpcException refused) {
      throw Failure.error(ErrorText.of(refused.status()));
    }
  }

  /** Sends a request that must not be repeated. */
  public <Q extends MessageLite, A extends MessageLite> A callOnce(Rpc<Q, A> rpc, Q request)
      throws InterruptedException {
    try {
      return client().callOnce(rpc, request, deadline());
    } catch (RpcException refused) {
      throw Failure.error(ErrorText.of(refused.status()));
    }
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
    }
  }
}
