package dev.keelson.acceptance.client;

import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A PostgreSQL server with the Patroni that decides whether it may take writes. */
final class PatroniNode implements AutoCloseable {
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
  private static final String ACCOUNT = "postgres";
  private static final Pattern STORE_SEEN = Pattern.compile("\"dcs_last_seen\": (\\d+)");
  private static final int ANSWER_LIMIT_MILLIS = 5_000;
  private static final Duration STOP_LIMIT = Duration.ofMinutes(1);

  private final String name;
  private final Path home;
  private final int apiPort = Ports.free();
  private final int sqlPort = Ports.free();
  private final Path programs = programs();
  private final ServerProcess patroni;

  /** @param home {@link #newHome} */
  PatroniNode(String name, Path home, String etcd) throws IOException {
    this.name = name;
    this.home = home;
    var file = Files.writeString(home.resolve(name + ".yml"), settings(etcd));
    patroni = ServerProcess.start(unprivileged(List.of("patroni", file.toString())), Map.of(), home);
  }

  private static Path programs() {
    try (var versions = Files.list(VERSIONS)) {
      return versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
    } catch (IOException missing) {
      throw new UncheckedIOException("install it with 'apt-get install postgresql'", missing);
    }
  }

  /** A directory for the data of all nodes. */
  static Path newHome() throws IOException {
    var home = Files.createTempDirectory("keelson-test-");
    if (isRoot()) {
      Files.setOwner(home, home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(ACCOUNT));
    }
    return home;
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  /** PostgreSQL refuses to run as root. */
  private static List<String> unprivileged(List<String> command) {
    if (!isRoot()) {
      return command;
    }
    var words = new ArrayList<>(
        List.of("setpriv", "--reuid=" + ACCOUNT, "--regid=" + ACCOUNT, "--clear-groups"));
    words.addAll(command);
    return words;
  }

  /** The shortest times that Patroni allows, and copies of the data that do not wait for the next checkpoint. */
  private String settings(String etcd) {
    return """
        scope: shop
        name: %1$s
        restapi: {listen: "127.0.0.1:%2$d", connect_address: "127.0.0.1:%2$d"}
        etcd3: {hosts: "%4$s"}
        bootstrap:
          dcs:
            ttl: 20
            loop_wait: 1
            retry_timeout: 9
            synchronous_mode: true
          initdb: [{encoding: UTF8}, {auth: trust}]
          pg_hba: [local all all trust, host all all 127.0.0.1/32 trust, host replication all 127.0.0.1/32 trust]
        postgresql:
          listen: "127.0.0.1:%3$d"
          connect_address: "127.0.0.1:%3$d"
          data_dir: %5$s/%1$s
          bin_dir: %6$s
          pgpass: %5$s/%1$s.pgpass
          parameters: {unix_socket_directories: "%5$s"}
          basebackup: [checkpoint: fast]
          authentication:
            superuser: {username: postgres, password: p}
            replication: {username: replicator, password: r}
        """.formatted(name, apiPort, sqlPort, etcd, home, programs);
  }

  /** Whether it holds the leader's key, and its server takes writes. */
  boolean isPrimary() throws IOException {
    return ask("/primary").getResponseCode() == HttpURLConnection.HTTP_OK;
  }

  /** Whether it has all that was committed, so that it may take over without loss. */
  boolean isSynchronousReplica() throws IOException {
    return ask("/synchronous").getResponseCode() == HttpURLConnection.HTTP_OK;
  }

  /** When it last heard of the store, in seconds since 1970. */
  long storeSeen() throws IOException {
    try (var answer = ask("/patroni").getInputStream()) {
      var seen = STORE_SEEN.matcher(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
      return seen.find() ? Long.parseLong(seen.group(1)) : 0;
    }
  }

  private HttpURLConnection ask(String path) throws IOException {
    var connection = (HttpURLConnection) URI.create("http://127.0.0.1:" + apiPort + path).toURL().openConnection();
    connection.setConnectTimeout(ANSWER_LIMIT_MILLIS);
    connection.setReadTimeout(ANSWER_LIMIT_MILLIS);
    return connection;
  }

  /** What the statement answers; fails when the server refuses it. */
  String run(String statement) throws IOException {
    var process = new ProcessBuilder(programs.resolve("psql").toString(), "-h", "127.0.0.1", "-p",
        Integer.toString(sqlPort), "-U", "postgres", "-v", "ON_ERROR_STOP=1", "-Atqc", statement)
        .redirectErrorStream(true).start();
    var answer = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    try {
      if (process.waitFor() != 0) {
        throw new IOException(name + " refuses " + statement + ": " + answer);
      }
      return answer;
    } catch (InterruptedException hurried) {
      throw new IllegalStateException("interrupted while waiting for " + name, hurried);
    }
  }

  /** Its machine loses power. */
  void crash() throws IOException {
    patroni.signal("KILL");
    killServer(); // it has Patroni's output open, which is over only then
    patroni.kill();
  }

  private void killServer() throws IOException {
    var pid = Long.parseLong(Files.readAllLines(home.resolve(name).resolve("postmaster.pid")).getFirst().strip());
    var server = ProcessHandle.of(pid).orElseThrow();
    var all = Stream.concat(Stream.of(server), server.descendants()).toList();
    all.forEach(ProcessHandle::destroyForcibly);
    all.forEach(process -> process.onExit().join());
  }

  String log() {
    return "--- " + name + "\n" + patroni.tail();
  }

  @Override
  public void close() throws IOException {
    if (patroni.isAlive()) {
      patroni.askToStop();
      patroni.awaitExit(STOP_LIMIT);
    }
  }
}
