package dev.keelson.etcdctl.v2.command;

import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.time.Periodic;
import dev.keelson.etcdctl.v2.client.ClientException;
import dev.keelson.etcdctl.v2.client.MembersClient.Member;
import dev.keelson.etcdctl.v2.flag.Flag;
import dev.keelson.etcdctl.v2.http.Endpoint;
import dev.keelson.etcdctl.v2.http.HttpException;
import dev.keelson.etcdctl.v2.http.HttpRequest;
import dev.keelson.etcdctl.v2.json.JsonException;
import dev.keelson.etcdctl.v2.json.JsonReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Checks the health of every member. */
final class HealthCommand {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

  static final List<Command> COMMANDS = List.of(
      Command.of("cluster-health", "", "check the health of every member", "etcdctl cluster-health",
          HealthCommand::run, Flag.bool("forever f", "repeat the check every 10 seconds until interrupted")));

  private HealthCommand() {}

  private static void run(Session session) throws IOException, InterruptedException {
    if (!session.flags().bool("forever")) {
      check(session);
      return;
    }
    try (var _ = QuietInterrupt.install(session.terminal())) {
      checkAndContinue(session);
      Periodic.run(CHECK_INTERVAL, session.terminal().time(), () -> {
        checkAndContinue(session);
        return true;
      });
    }
  }

  private static void checkAndContinue(Session session) throws IOException, InterruptedException {
    try {
      check(session);
    } catch (Failure failure) {
      if (!failure.text().isEmpty()) {
        session.terminal().printError(failure.text());
      }
    }
    session.print("\nnext check after 10 second...\n");
    session.terminal().flush();
  }

  private static void check(Session session) throws IOException, InterruptedException {
    var members = members(session);
    int healthy = 0;
    for (var member : members) {
      healthy += isHealthy(session, member) ? 1 : 0;
    }
    if (healthy == members.size()) {
      session.print("cluster is healthy");
      return;
    }
    session.print(healthy > 0 ? "cluster is degraded" : "cluster is unavailable");
    throw Failure.silent(ExitCode.UNHEALTHY);
  }

  private static List<Member> members(Session session) throws IOException, InterruptedException {
    try {
      return session.membersUnsynced().list();
    } catch (ClientException failed) {
      session.print("cluster may be unhealthy: failed to list members");
      throw Failures.of(failed, ExitCode.SERVER_ERROR);
    }
  }

  /** The first client URL that responds decides whether the member is healthy. */
  private static boolean isHealthy(Session session, Member member) {
    if (member.clientUrls().isEmpty()) {
      session.print("member " + member.id() + " is unreachable: no available published client urls");
      return false;
    }
    for (var url : member.clientUrls()) {
      try {
        boolean healthy = reportsHealthy(session, url);
        session.print("member " + member.id() + (healthy
            ? " is healthy: got healthy result from "
            : " is unhealthy: got unhealthy result from ") + url);
        return healthy;
      } catch (HttpException failed) {
        session.print("failed to check the health of member " + member.id() + " on " + url + ": Get \"" + url
            + "/health\": " + failed.text());
      } catch (JsonException malformed) {
        session.print("failed to check the health of member " + member.id() + " on " + url + ": " + malformed.text());
      }
    }
    session.print("member " + member.id() + " is unreachable: [" + String.join(" ", member.clientUrls())
        + "] are all unreachable");
    return false;
  }

  /** Servers send the field "health" as a string or as a boolean. */
  private static boolean reportsHealthy(Session session, String url) throws HttpException, JsonException {
    var response = session.caller().call(Endpoint.parse(url), HttpRequest.get("/health"), session.timeout());
    var health = JsonReader.read(response.body()).field("health");
    return health.truth() || health.text().equals("true");
  }
}
