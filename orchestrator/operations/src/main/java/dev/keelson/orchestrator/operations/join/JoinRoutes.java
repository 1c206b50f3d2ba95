package dev.keelson.orchestrator.operations.join;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.api.etcd.cluster.PeerUrls;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.client.join.DiscoveredCluster;
import dev.keelson.orchestrator.client.join.JoinSession;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.client.join.JoinTokens;
import dev.keelson.orchestrator.client.join.ReservedNames;
import dev.keelson.orchestrator.operations.shared.KeyCheck;
import dev.keelson.orchestrator.operations.shared.KeyHandover;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.operations.shared.SharedSettings;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.ClusterSeal;
import dev.keelson.orchestrator.pki.KeyFingerprints;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.local.StoreMembers;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Serves the endpoints through which servers join and administrators obtain the server token. Thread-safe. */
public final class JoinRoutes {
  private final Host host;
  private final ObjectStore store;
  private final StoreMembers members;
  private final Optional<ServerTokens> serverTokens;
  private final JoinAuthenticator authenticator;
  private final LearnerAdmission admission;
  private final InstantSource clock;

  /**
   * The server that has these routes.
   *
   * @param url the URL at which other machines reach its API
   * @param tlsNames its {@code --tls-san}
   * @param keyCheck the location and the flags of its keys
   * @param reservesNames whether the protection {@link Protection#NODE_NAMES} is on
   */
  public record Host(String url, KeyCheck keyCheck, ClusterKeys keys, SharedSettings settings, List<String> tlsNames,
      int learnersMax, boolean reservesNames) {
    Path certDir() {
      return keyCheck.certDir();
    }
  }

  public JoinRoutes(Host host, ObjectStore store, StoreMembers members, InstantSource clock) throws IOException {
    var random = new SecureRandom();
    var seal = seal(host);
    var tokens = host.keys().signer().map(_ -> new ServerTokens(store, seal, host.certDir(), random));
    this.host = host;
    this.store = store;
    this.members = members;
    this.serverTokens = tokens;
    this.authenticator = new JoinAuthenticator(() -> tokens.flatMap(ServerTokens::read), random);
    this.admission = new LearnerAdmission(members, host.learnersMax(), clock);
    this.clock = clock;
  }

  private static ClusterSeal seal(Host host) throws IOException {
    return ClusterSeal.of(host.keys().signer().isEmpty() ? Map.of() : SharedKeyFiles.read(host.certDir()),
        ServerTokens.PURPOSE);
  }

  /** Adds the routes, and starts to register this server's tokens; closing the result stops that. */
  public AutoCloseable addTo(ApiServer server, KeyHandover handover) throws IOException {
    serverTokens.ifPresent(tokens -> handover.onChange(() -> tokens.reseal(seal(host))));
    var registration = new TokenRegistration(host.certDir(), serverTokens,
        () -> new JoinTokens(server.client(User.SERVER), host.url(), server.keys().get().rootAuthorities(), clock),
        host.keyCheck().replaces());
    server.routes()
        .add("GET", DiscoveredCluster.SETTINGS_PATH, call -> reply(call, host.settings().current(store)))
        .add("POST", JoinTokens.SERVER_TOKEN_PATH, call -> serverToken(call, registration))
        .add("POST", JoinSession.CHALLENGE_PATH,
            call -> reply(call, Map.of("challenge", authenticator.challenge(call.user()))))
        .add("POST", JoinSession.CHECK_PATH, call -> replyEncrypted(call, _ -> new byte[0]))
        .add("POST", JoinSession.MEMBER_PATH, call -> replyEncrypted(call,
            json -> ReturningServer.handle(json, members).orElseGet(() -> admit(json))));
    var tasks = new Closer();
    tasks.add(registration.start());
    serverTokens.ifPresent(tokens -> tasks.add(tokens.follow()));
    if (host.reservesNames()) {
      var names = new ServerNames(store, members, host.keys().serving().certificate());
      server.routes().add("GET", ReservedNames.PATH, call -> call.replyBytes(200, "application/json",
          Records.encode(names.reserved(serverTokens.flatMap(ServerTokens::read).map(JoinToken::id).orElse("")))));
      tasks.add(names.start());
    }
    return tasks;
  }

  /** Names the token's file instead of sending the token, whose key gives access to the cluster's private keys. */
  private void serverToken(ApiCall call, TokenRegistration registration) {
    var file = host.certDir().resolve(JoinToken.SERVER_FILE).toAbsolutePath();
    try {
      var token = registration.ensureServerToken(body(call).path("rotate").asBoolean());
      reply(call, Map.of("id", token.id(), "file", file.toString()));
    } catch (IOException failed) {
      throw Refusals.internal("failed to update " + file + ": " + failed.getMessage());
    }
  }

  private void replyEncrypted(ApiCall call, UnaryOperator<byte[]> handler) {
    reply(call, Map.of("sealed", authenticator.respond(call.user(), body(call), handler)));
  }

  private byte[] admit(byte[] json) {
    var request = Records.decode(json, JoinRequest.class).filter(decoded -> !decoded.name().isEmpty()).orElseThrow(
        () -> Refusals.badRequest("the join request is malformed: use the same version of keelson on all servers"));
    try {
      var keyFiles = SharedKeyFiles.export(host.certDir(), host.keyCheck().flags());
      check(request);
      long id = admission.admit(request.name(), PeerUrls.validateAndSort(request.peerUrls()), () -> {
        checkPeerKeys(request, keyFiles);
        host.settings().share(store);
      });
      return Records.encode(new JoinGrant(members.local().clusterId(), id, members.list(), keyFiles, host.tlsNames()));
    } catch (PeerUrls.InvalidUrlException invalid) {
      throw Refusals.badRequest("invalid --initial-advertise-peer-urls: " + invalid.getMessage());
    } catch (IOException unreadable) {
      throw Refusals.badRequest(host.url() + " failed to read its keys (" + unreadable.getMessage()
          + "): join through another server");
    }
  }

  private void check(JoinRequest request) throws IOException {
    var authorities = KeyFingerprints.read(host.certDir(), KeyFlags.NONE).authorities();
    if (!request.authorities().isEmpty() && Collections.disjoint(request.authorities(), authorities)) {
      throw Refusals.badRequest("this server's certificate directory holds the keys of another cluster: run"
          + " \"keelson reset\", or choose an empty --cert-dir");
    }
    SharedSettings.conflict(request.settings(), host.settings().current(store)).ifPresent(conflict -> {
      throw Refusals.badRequest(conflict);
    });
  }

  private void checkPeerKeys(JoinRequest request, Map<String, String> keyFiles) {
    if (request.needsPeerKeys() && !(host.keyCheck().usesPeerKeys() && keyFiles.containsKey("etcd/ca.key"))) {
      throw Refusals.badRequest("the cluster's members use certificates that their operator has issued: give this"
          + " server --peer-cert-file, --peer-key-file and --peer-trusted-ca-file");
    }
  }

  private static JsonNode body(ApiCall call) {
    return Records.decode(call.http().body(), JsonNode.class).filter(JsonNode::isObject)
        .orElseThrow(() -> Refusals.badRequest("the request body must be a JSON object"));
  }

  private static void reply(ApiCall call, Map<String, String> fields) {
    call.replyBytes(200, "application/json", Records.encode(fields));
  }
}
