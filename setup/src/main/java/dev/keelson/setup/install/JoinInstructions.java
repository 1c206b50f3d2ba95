package dev.keelson.setup.install;

import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.client.join.JoinToken;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Manages the join tokens of a first server, and formats the commands with which other machines join it. */
final class JoinInstructions {
  static final Duration NODE_TOKEN_LIFETIME = Duration.ofDays(1);

  /** A token with less time left is not printed again. */
  private static final Duration NODE_TOKEN_LEFT_MIN = Duration.ofHours(12);
  private static final DateTimeFormatter EXPIRY =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Plan plan;
  private final Host host;
  private final Cluster cluster;

  JoinInstructions(Plan plan, Host host, Cluster cluster) {
    this.plan = plan;
    this.host = host;
    this.cluster = cluster;
  }

  /** Writes the files from which the server registers tokens when it starts. */
  void writeTokens(boolean withNodeToken) throws IOException {
    var files = plan.files();
    if (JoinToken.read(files.serverToken()).isEmpty()) {
      host.write(files.serverToken(), plan.serverToken().orElseThrow().text() + "\n");
    }
    if (withNodeToken) {
      var token = JoinToken.read(files.initialNodeToken()).orElseGet(() -> JoinToken.forNodes(new SecureRandom()));
      host.write(files.initialNodeToken(), token.text() + "\n");
      host.write(files.nodeToken(), token.text() + "\n");
    }
  }

  /** Returns the commands for a server that has not been started since {@link #writeTokens}. */
  String beforeStart() throws IOException {
    return lines(JoinToken.read(plan.files().nodeToken()).orElseThrow(), "for 24 hours after the server starts");
  }

  /** Returns the commands for a running server. Replaces the node token if it has expired, or is about to. */
  String current() throws IOException, InterruptedException {
    var files = plan.files();
    var token = JoinToken.parse(TextFile.textIfExists(files.nodeToken()).strip());
    var expiry = token.isEmpty() ? Optional.<Instant>empty() : cluster.expiry(files, token.get());
    if (expiry.filter(host.now().plus(NODE_TOKEN_LEFT_MIN)::isBefore).isEmpty()) {
      expiry = Optional.of(host.now().plus(NODE_TOKEN_LIFETIME));
      token = Optional.of(cluster.createNodeToken(files, plan.joinUrl()));
      host.write(files.nodeToken(), token.get().text() + "\n");
    }
    return lines(token.orElseThrow(), "until " + EXPIRY.format(expiry.orElseThrow()));
  }

  private String lines(JoinToken node, String validity) {
    // Agents do not learn this from the cluster.
    var repeated = Stream.of("cluster-domain").flatMap(key -> plan.config().agent(key).stream()
        .map(value -> " --" + key + "=" + value)).collect(Collectors.joining());
    return """
        To add a server (three servers survive the loss of one), run on another machine:

          sudo keelson join --as=server %s@%s%s

        Keep a copy of that token on another machine: the cluster's backups cannot be restored without it.

        To add a node (this token is valid %s; "keelson token" prints a new one):

          sudo keelson join %s@%s%s
        """.formatted(plan.serverToken().orElseThrow().text(), plan.joinUrl(), repeated, validity, node.text(),
        plan.joinUrl(), repeated);
  }
}
