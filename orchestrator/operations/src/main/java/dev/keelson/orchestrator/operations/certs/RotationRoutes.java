package dev.keelson.orchestrator.operations.certs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.api.etcd.local.MemberReports;
import dev.keelson.base.Causes;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.operations.shared.KeyHandover;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.NodeRotation;
import dev.keelson.orchestrator.pki.TokenKeyRotation;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Serves the endpoints of {@code keelson certs}, and the one from which nodes get the CAs. Thread-safe.
 *
 * @param olderMember raises the store's data format, or else says which member prevents that
 * @param otherReports the status reports of the other members that respond, by member name
 */
public record RotationRoutes(ServerCertificates certificates, KeyHandover handover,
    Supplier<Optional<String>> olderMember, Supplier<Map<String, ObjectNode>> otherReports) {
  /** The prefix before the subcommand. POST takes a {@link Request}, and returns a {@link RotationProgress}. */
  public static final String PATH = "/keelson/v1/certs/";

  public static final String AUTHORITIES = "rotate-ca";
  public static final String TOKEN_KEY = "rotate-service-account-key";

  /** The field of a member's report that maps each subcommand to a flag that prevents its rotation. */
  private static final String OWN_FILES = "ownKeyFiles";

  /** A client sends {@code BEGIN} until it has a response, and then {@code CONTINUE} until the step is done. */
  public enum Step { BEGIN, CONTINUE, FINISH, FORCE_FINISH }

  /** The body of a POST. */
  public record Request(Step step) {}

  /** Adds the routes to the server at {@code url}, and its flags to its report; {@code client} may do everything. */
  public void addTo(ApiServer server, MemberReports reports, ApiClient client, String url, InstantSource clock) {
    for (var key : List.of(new RotatedCas(client, server.keys(), url, clock),
        new RotatedTokenKey(client, server.keys(), new TokenKeyRotation()))) {
      var rotation = new Rotation(key, handover, certificates.certDir(), client);
      server.routes().add("POST", PATH + key.command(), call -> reply(call, executeStep(rotation, step(call))));
      reports.extend(report -> report(key, report));
    }
    server.routes().add("GET", NodeRotation.AUTHORITIES_PATH,
        call -> reply(call, Map.of("authorities", Certificates.pem(server.keys().get().rootAuthorities()))));
  }

  private static Step step(ApiCall call) {
    return Records.decode(call.http().body(), Request.class).orElseThrow(() -> Refusals.badRequest(
        "the request is malformed: use the same version of keelson as the server")).step();
  }

  void report(RotatedKey key, ObjectNode report) {
    try {
      blockingFlag(key).ifPresent(flag -> report.withObjectProperty(OWN_FILES).put(key.command(), flag));
    } catch (IOException unreadable) {
      // The rest of the report is still needed, and "keelson certs" names the file.
    }
  }

  private Optional<String> operatorFlag(RotatedKey key) {
    return key.operatorFlags().stream().filter(flag -> certificates.flags().apply(flag).isPresent()).findFirst();
  }

  /** Returns a flag of this server that prevents a rotation from beginning. */
  private Optional<String> blockingFlag(RotatedKey key) throws IOException {
    var flag = operatorFlag(key);
    return flag.isEmpty() && key.command().equals(AUTHORITIES) ? certificates.flagSignedByRotatedCa() : flag;
  }

  /** Refuses if another running server uses the operator's key files, because it would not rotate with the rest. */
  private void checkOtherServers(RotatedKey key) {
    otherReports.get().forEach((name, report) -> {
      var flag = report.path(OWN_FILES).path(key.command()).asText("");
      if (!flag.isEmpty()) {
        throw operatorFileRefusal("the server " + name, flag);
      }
    });
  }

  RotationProgress executeStep(Rotation rotation, Step step) {
    try {
      var ownFlag = step == Step.BEGIN ? blockingFlag(rotation.key()) : operatorFlag(rotation.key());
      if (ownFlag.isPresent()) {
        throw operatorFileRefusal("this server", ownFlag.get());
      }
      if (step == Step.BEGIN) {
        if (!rotation.hasBegun()) {
          checkOtherServers(rotation.key());
        }
        olderMember.get().ifPresent(obstacle -> {
          throw Refusals.badRequest("cannot rotate keys yet: " + obstacle);
        });
        rotation.begin();
      }
      return step == Step.BEGIN || step == Step.CONTINUE ? rotation.advance()
          : rotation.finish(step == Step.FORCE_FINISH);
    } catch (IOException failed) {
      throw Refusals.badRequest("failed to change the keys in " + certificates.certDir() + ": " + Causes.of(failed));
    }
  }

  private static Refusal operatorFileRefusal(String server, String flag) {
    return Refusals.badRequest(server + " uses your own file in --" + flag + ", which keelson does not rotate:"
        + " remove the flag, or replace the keys on each server yourself");
  }

  private static void reply(ApiCall call, Object record) {
    call.replyBytes(200, "application/json", Records.encode(record));
  }
}
