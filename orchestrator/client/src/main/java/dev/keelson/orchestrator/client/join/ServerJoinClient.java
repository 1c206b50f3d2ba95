package dev.keelson.orchestrator.client.join;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.util.random.RandomGenerator;

/** The joining server's side of a {@link JoinSession}. */
public final class ServerJoinClient {
  private final DiscoveredCluster cluster;
  private final RandomGenerator random;

  /**
   * Creates a client for a cluster that was discovered with a server token.
   *
   * @param random must be cryptographically secure
   * @throws UserError if it was a node token
   */
  public ServerJoinClient(DiscoveredCluster cluster, RandomGenerator random) {
    requireServerToken(cluster.token());
    this.cluster = cluster;
    this.random = random;
  }

  /** Throws {@link UserError} for a node token. */
  public static void requireServerToken(JoinToken token) {
    if (!token.isForServers()) {
      throw new UserError(nodeTokenMessage(token.id()));
    }
  }

  public static String nodeTokenMessage(String id) {
    return "the token " + id + " is a node token and cannot add a server: run \"keelson token --as=server\" on a"
        + " server for the server token";
  }

  /**
   * Proves to the cluster that the token's key is right, and changes nothing.
   *
   * @throws UserError if it is wrong, or the cluster cannot check it now
   */
  public void checkKey() {
    try (var transport = cluster.connect()) {
      var _ = exchange(new RestClient(transport), JoinSession.CHECK_PATH, new byte[0]);
    } catch (Refusal refused) {
      throw new UserError(refused.text(), refused);
    } catch (Unreachable unreachable) {
      throw new UserError("the connection to " + cluster.server() + " failed: check that server, and try again",
          unreachable);
    }
  }

  /**
   * Sends a sealed request, and opens the response. Throws {@link Refusal} and {@link Unreachable}.
   *
   * @param client a client on the transport from {@link DiscoveredCluster#connect}
   * @throws UserError if the server cannot add servers, or does not know the key
   */
  public byte[] exchange(RestClient client, String path, byte[] request) {
    var session = new JoinSession(cluster.token(), challenge(client), JoinSession.randomHex(random));
    var body = JsonNodeFactory.instance.objectNode().put("challenge", session.challenge())
        .put("nonce", session.nonce()).put("sealed", session.request().seal(request, random));
    return session.response().open(client.post(path, body).path("sealed").asText("")).orElseThrow(
        () -> new UserError("the response of " + cluster.server() + " is not encrypted with the server token: check"
            + " that the URL is that of a server of this cluster"));
  }

  private String challenge(RestClient client) {
    try {
      return client.post(JoinSession.CHALLENGE_PATH, JsonNodeFactory.instance.objectNode()).path("challenge").asText();
    } catch (Refusal refused) {
      if (refused.reason() == Reason.NOT_FOUND || refused.reason() == Reason.FORBIDDEN) {
        throw new UserError(cluster.server() + " does not let servers join (" + refused.text()
            + "): use a \"keelson server\" of this version, and a token from \"keelson token --as=server\"", refused);
      }
      throw refused;
    }
  }
}
