package dev.keelson.etcdctl.v2.client;

import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v2.http.HttpRequest;
import dev.keelson.etcdctl.v2.http.RequestTimeouts;
import dev.keelson.etcdctl.v2.http.V2Response;
import dev.keelson.etcdctl.v2.json.Json;
import dev.keelson.etcdctl.v2.json.JsonException;
import dev.keelson.etcdctl.v2.json.JsonReader;
import java.util.List;
import java.util.function.Supplier;

/** The client for {@code /v2/members}. */
public final class MembersClient {
  private static final String MEMBERS = "/v2/members";

  private final Cluster cluster;
  private final Supplier<RequestTimeouts> timeout;

  public MembersClient(Cluster cluster, Supplier<RequestTimeouts> timeout) {
    this.cluster = cluster;
    this.timeout = timeout;
  }

  /** A member; its name is empty until it has started. */
  public record Member(String id, String name, List<String> peerUrls, List<String> clientUrls) {
    private static Member of(Json json) {
      return new Member(json.field("id").text(), json.field("name").text(), json.field("peerURLs").texts(),
          json.field("clientURLs").texts());
    }
  }

  public List<Member> list() throws ClientException {
    var response = cluster.send(HttpRequest.get(MEMBERS), timeout.get());
    return read(expect(response, 200)).field("members").items().stream().map(Member::of).toList();
  }

  public Member leader() throws ClientException {
    return Member.of(read(expect(cluster.send(HttpRequest.get(MEMBERS + "/leader"), timeout.get()), 200)));
  }

  public Member add(String peerUrl) throws ClientException {
    var request = HttpRequest.json("POST", MEMBERS, peerUrls(List.of(peerUrl)));
    return Member.of(read(expect(cluster.send(request, timeout.get()), 201, 409)));
  }

  public void remove(String id) throws ClientException {
    expect(cluster.send(HttpRequest.delete(MEMBERS + "/" + QueryBuilder.encodePath(id)), timeout.get()), 204, 410);
  }

  public void update(String id, List<String> peerUrls) throws ClientException {
    var request = HttpRequest.json("PUT", MEMBERS + "/" + QueryBuilder.encodePath(id), peerUrls(peerUrls));
    expect(cluster.send(request, timeout.get()), 204, 404, 409);
  }

  private static String peerUrls(List<String> urls) {
    return new GoJson().openObject().name("peerURLs").texts(urls).closeObject().toString();
  }

  /** Throws unless the status is the expected one or 410. The listed error statuses have a message in the body. */
  private static V2Response expect(V2Response response, int expectedStatus, int... errorStatuses)
      throws ClientException {
    for (var status : errorStatuses) {
      if (response.status() == status) {
        throw new ClientException.Invalid(read(response).field("message").text());
      }
    }
    if (response.status() != expectedStatus && !(response.status() == 410)) {
      throw new ClientException.Invalid("unexpected status code " + response.status());
    }
    return response;
  }

  private static Json read(V2Response response) throws ClientException {
    try {
      return JsonReader.read(response.body());
    } catch (JsonException malformed) {
      throw new ClientException.Invalid(malformed.text());
    }
  }
}
