package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Flags do what they do in etcd. In flags.txt, each part begins with a member's flags; behind it are commands, and what
 * they print. They are tried on our server, and on the installed etcd where that knows the flags.
 */
@Tag("store")
final class FlagsIT {
  private static final Path RESOURCES = Path.of("src", "test", "resources");
  private static final String COMMAND = "$ ";

  private static final String PRELUDE = """
      ready() { until healthy; do kill -0 $MEMBER || return; sleep 0.1; done; }
      healthy() { curl -s -k -m 5 --cert ec.pem --key ec.key $CLIENT/health | grep -q '"health":"true"'; }
      ask() { answer "$@" | grep -o -m 1 -e '"health":"true"' -e '"peerURLs"' || echo refused; }
      answer() { curl --http1.1 -s -m 20 --cacert ca.pem "$@"; }
      shown() { timeout 20 openssl s_client -connect ${CLIENT#https://} -CAfile ca.pem "$@" 2>&1 </dev/null; }
      spoken() { shown "$@" | grep -m 1 '^New, '; }
      certificate() { shown | openssl x509; }
      login() {
        curl -s $CLIENT/v3/auth/authenticate -d '{"name": "root", "password": "root"}' |
          sed 's/.*"token":"\\([^"]*\\)".*/\\1/'
      }
      as() {
        curl -s $CLIENT/v3/auth/user/list -H "Authorization: $1" -d '{}' |
          grep -m 1 -o -e '"users".*' -e 'invalid auth token' | head -n 1
      }
      base64url() { base64 -w0 | tr -d = | tr '/+' '_-'; }
      signed() { # a token, by the key of server.pem
        local signature=${1##*.}
        while ((${#signature} % 4)); do signature+==; done
        tr '_-' '/+' <<<$signature | base64 -d >signature
        printf %s "${1%.*}" | openssl dgst -sha256 -verify <(openssl x509 -in server.pem -noout -pubkey) \\
          -signature signature
      }
      made() { # for root, by that key
        local revision=$(curl -s $CLIENT/v3/auth/status -d '{}' | grep -o 'authRevision":"[0-9]*' | tr -dc 0-9)
        local text=$(printf '{"alg":"RS256","typ":"JWT"}' | base64url).$(printf \\
          '{"username":"root","revision":%d,"exp":%d}' ${revision:-1} $(($(date +%s) + 60)) | base64url)
        echo $text.$(printf %s $text | openssl dgst -sha256 -sign $1 | base64url)
      }
      silent_client() {
        exec 3<>/dev/tcp/127.0.0.1/${CLIENT##*:}
        printf 'PRI * HTTP/2.0\\r\\n\\r\\nSM\\r\\n\\r\\n\\0\\0\\0\\4\\0\\0\\0\\0\\0' >&3
        timeout 60 cat <&3 >answer && echo the server has closed the connection
      }
      """;

  @TempDir static Path certificates;

  private record Part(String flags, List<String> lines) {
    boolean isKnownTo(String help) {
      return Stream.of(flags.split(" ")).allMatch(flag -> help.contains(flag.replaceFirst("=.*", "")));
    }

    /** The commands, each of which prints itself first. A peer's port speaks HTTP/1.1 only. */
    String script() {
      var script = new StringBuilder(PRELUDE);
      for (var line : lines) {
        if (line.startsWith(COMMAND)) {
          script.append("cat <<'END'\n" + line + "\nEND\n" + line.substring(COMMAND.length()) + "\n");
        }
      }
      return script.toString();
    }
  }

  @BeforeAll
  static void makeCertificates() throws Exception {
    Bash.run(Files.readString(RESOURCES.resolve("certificates.sh")), certificates, Map.of());
  }

  @TestFactory
  Stream<DynamicTest> flags_change_what_they_change_in_etcd() throws Exception {
    var help = Bash.run(Program.reference().executable() + " --help", certificates, Map.of());
    var parts = parts();
    return Stream.concat(
        parts.stream().map(part -> test(part, Program.underTest())),
        parts.stream().filter(part -> part.isKnownTo(help)).map(part -> test(part, Program.reference())));
  }

  private static DynamicTest test(Part part, Program program) {
    return DynamicTest.dynamicTest(program.name() + " " + part.flags(), () -> play(part, program));
  }

  private static List<Part> parts() throws IOException {
    var parts = new ArrayList<Part>();
    for (var line : Files.readAllLines(RESOURCES.resolve("flags.txt"))) {
      if (line.startsWith("--")) {
        parts.add(new Part(line, new ArrayList<>()));
      } else if (line.startsWith("  ")) {
        parts.getLast().lines().add(line.substring(2));
      }
    }
    return parts;
  }

  private static void play(Part part, Program program) throws Exception {
    var home = Files.createTempDirectory(certificates, "member-");
    try (var files = Files.list(certificates)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, home.resolve(file.getFileName()));
      }
    }
    boolean secure = part.flags().contains("--cert-file") || part.flags().contains("--auto-tls");
    var client = (secure ? "https" : "http") + "://127.0.0.1:" + Ports.free();
    var peer = (part.flags().contains("--peer-cert-file") ? "https" : "http") + "://127.0.0.1:" + Ports.free();
    var free = Integer.toString(Ports.free());
    var flags = part.flags().replace("$PEER", peer).replace("$FREE", free);
    var command = program.executable() + " --name=m --data-dir=data --listen-client-urls=" + client
        + " --advertise-client-urls=" + client + " --listen-peer-urls=" + peer
        + " --initial-advertise-peer-urls=" + peer
        + (flags.contains("--initial-cluster=") ? "" : " --initial-cluster=m=" + peer) + " " + flags;
    var member = ServerProcess.start(List.of("bash", "-c", "exec " + command + " >log 2>&1"), Map.of(), home);
    try {
      var environment = Map.of(
          "CLIENT", client, "PEER", peer, "FREE", free, "MEMBER", Long.toString(member.pid()));
      assertEquals(String.join("\n", part.lines()), Bash.run(part.script(), home, environment).stripTrailing(),
          () -> read(home.resolve("log")));
    } finally {
      member.kill();
    }
  }

  private static String read(Path log) {
    try {
      return Files.readString(log);
    } catch (IOException unreadable) {
      return unreadable.toString();
    }
  }
}
