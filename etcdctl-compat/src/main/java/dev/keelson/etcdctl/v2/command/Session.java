package dev.keelson.etcdctl.v2.command;

import dev.keelson.discovery.Discovery;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.terminal.Terminal;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.tls.TlsFiles;
import dev.keelson.etcdctl.v2.client.AuthClient;
import dev.keelson.etcdctl.v2.client.ClientException;
import dev.keelson.etcdctl.v2.client.Cluster;
import dev.keelson.etcdctl.v2.client.KeyEvent;
import dev.keelson.etcdctl.v2.client.KeysClient;
import dev.keelson.etcdctl.v2.client.MembersClient;
import dev.keelson.etcdctl.v2.flag.FlagValues;
import dev.keelson.etcdctl.v2.http.HttpCaller;
import dev.keelson.etcdctl.v2.http.RequestTimeouts;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;

/** One run of a command: its flags and arguments, and the client for the cluster. Only the main thread uses it. */
public final class Session {
  private final Terminal terminal;
  private final GlobalFlags global;
  private final FlagValues flags;
  private final RandomGenerator random;

  public Session(Terminal terminal, GlobalFlags global, FlagValues flags, RandomGenerator random) {
    this.terminal = terminal;
    this.global = global;
    this.flags = flags;
    this.random = random;
  }

  Terminal terminal() {
    return terminal;
  }

  FlagValues flags() {
    return flags;
  }

  void print(String line) {
    terminal.out().println(line);
  }

  String format() {
    return global.flags().text("output");
  }

  boolean isSimple() {
    return format().equals("simple");
  }

  void print(KeyEvent event) {
    switch (format()) {
      case "simple" -> print(EventText.simple(event));
      case "extended" -> EventText.extended(event).forEach(this::print);
      case "json" -> print(event.toJson());
      default -> terminal.printError("Unsupported output format: " + format());
    }
  }

  /** Returns the first argument, which is required. */
  String key() {
    if (flags.words().isEmpty()) {
      throw Failures.badArguments("key required");
    }
    return flags.word(0);
  }

  KeysClient keys() throws ClientException, IOException, InterruptedException {
    return new KeysClient(synced(), this::timeout);
  }

  /** Returns a client without a total timeout, for watches. */
  KeysClient keysForWatch() throws ClientException, IOException, InterruptedException {
    return new KeysClient(synced(), () ->
        new RequestTimeouts(global.flags().duration("timeout"), Deadline.never(terminal.time())));
  }

  MembersClient members() throws ClientException, IOException, InterruptedException {
    return new MembersClient(synced(), this::timeout);
  }

  MembersClient membersUnsynced() throws ClientException, IOException, InterruptedException {
    return new MembersClient(cluster(), this::timeout);
  }

  AuthClient auth() throws ClientException, IOException, InterruptedException {
    var cluster = synced();
    debug("Cluster-Endpoints: " + String.join(", ", cluster.urls()));
    return new AuthClient(cluster, this::timeout);
  }

  HttpCaller caller() {
    return new HttpCaller(tlsFiles());
  }

  private TlsFiles tlsFiles() {
    var files = new TlsFiles(global.text("ca-file"), global.text("cert-file"), global.text("key-file"), false,
        global.isInsecureDiscovery() ? "" : global.text("discovery-srv"));
    files.validationError().ifPresent(error -> {
      throw Failures.plain(error);
    });
    return files;
  }

  RequestTimeouts timeout() {
    return new RequestTimeouts(global.flags().duration("timeout"),
        Deadline.after(global.flags().duration("total-timeout"), terminal.time()));
  }

  private Cluster cluster() throws IOException, InterruptedException {
    var caller = new HttpCaller(tlsFiles());
    var cluster = new Cluster(caller, random, login(), curl -> debug("cURL Command: " + curl));
    try {
      cluster.setEndpoints(endpoints());
      if (cluster.isSecure()) {
        caller.preloadTls();
      }
      return cluster;
    } catch (ClientException malformed) {
      throw Failures.plain(malformed.text());
    }
  }

  /** Returns the endpoints from the SRV records of --discovery-srv, or else from flags. */
  private List<String> endpoints() {
    var domain = global.text("discovery-srv");
    if (domain.isEmpty()) {
      return global.endpoints();
    }
    try {
      var found = new Discovery(domain, global.text("discovery-srv-name"))
          .clientUrls(global.isInsecureDiscovery(), terminal::printError);
      return found.isEmpty() ? global.endpoints() : found;
    } catch (IOException unknown) {
      throw Failures.plain(String.valueOf(unknown.getMessage()));
    }
  }

  /** Returns the cluster with its members' client URLs as endpoints, unless --no-sync is set. */
  private Cluster synced() throws IOException, InterruptedException {
    var cluster = cluster();
    if (!global.flags().bool("no-sync")) {
      debug("start to sync cluster using endpoints(" + String.join(",", cluster.urls()) + ")");
      sync(cluster);
      debug("got endpoints(" + String.join(",", cluster.urls()) + ") after sync");
    }
    debug("Cluster-Endpoints: " + String.join(", ", cluster.urls()));
    return cluster;
  }

  /** Replaces the endpoints by the members' URLs. Tolerates a server without a member list, which may have keys. */
  private void sync(Cluster cluster) {
    try {
      var members = new MembersClient(cluster, this::timeout).list();
      cluster.setEndpoints(members.stream().flatMap(member -> member.clientUrls().stream()).sorted().toList());
    } catch (ClientException.NoEndpoints none) {
      terminal.printError("etcd cluster has no published client endpoints.");
      terminal.printError("Try '--no-sync' if you want to access non-published client endpoints("
          + String.join(",", cluster.urls()) + ").");
      throw Failures.of(none, ExitCode.SERVER_ERROR);
    } catch (ClientException failed) {
      if (failed.isConnectionFailure()) {
        throw Failures.of(failed, ExitCode.BAD_CONNECTION);
      }
    }
  }

  private Cluster.Login login() throws IOException, InterruptedException {
    var user = global.text("username");
    if (user.isEmpty()) {
      return Cluster.Login.ANONYMOUS;
    }
    var colon = user.indexOf(':');
    return colon < 0
        ? new Cluster.Login(user, new PasswordPrompt(terminal).readPassword("Password: "))
        : new Cluster.Login(user.substring(0, colon), user.substring(colon + 1));
  }

  private void debug(String line) {
    if (global.flags().bool("debug")) {
      terminal.printError(line);
    }
  }

  void requireNoArguments() throws Failure {
    if (!flags.words().isEmpty()) {
      throw Failures.plain("No arguments accepted");
    }
  }

  List<String> words() {
    return flags.words();
  }
}
