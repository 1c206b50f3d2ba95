package dev.keelson.etcdctl.v2.client;

import dev.keelson.etcdctl.v2.http.Endpoint;
import dev.keelson.etcdctl.v2.http.HttpCaller;
import dev.keelson.etcdctl.v2.http.HttpException;
import dev.keelson.etcdctl.v2.http.HttpRequest;
import dev.keelson.etcdctl.v2.http.RequestTimeouts;
import dev.keelson.etcdctl.v2.http.V2Response;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Sends requests to a cluster's endpoints, which it keeps in random order. A request goes to the one that responded
 * last. If that fails, it goes to the next one, unless repeating the request could execute it twice. Only the main
 * thread uses it.
 */
public final class Cluster {
  private final HttpCaller caller;
  private final RandomGenerator random;
  private final Login login;
  private final Consumer<String> curl;
  private List<Endpoint> endpoints = List.of();
  private int pinned;

  /** Credentials for basic authentication. An empty name means none. */
  public record Login(String user, String password) {
    public static final Login ANONYMOUS = new Login("", "");

    HttpRequest sign(HttpRequest request) {
      if (user.isEmpty()) {
        return request;
      }
      var credentials = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
      return request.withHeader("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
    }
  }

  /** @param curl gets every request as an equivalent curl command */
  public Cluster(HttpCaller caller, RandomGenerator random, Login login, Consumer<String> curl) {
    this.caller = caller;
    this.random = random;
    this.login = login;
    this.curl = curl;
  }

  /** Replaces the endpoints, but keeps preferring the current one if it is among them. */
  public void setEndpoints(List<String> urls) throws ClientException {
    if (urls.isEmpty()) {
      throw new ClientException.NoEndpoints();
    }
    var before = endpoints.isEmpty() ? "" : endpoints.get(pinned).text();
    var parsed = new ArrayList<Endpoint>();
    try {
      for (var url : urls) {
        parsed.add(Endpoint.parse(url));
      }
    } catch (HttpException malformed) {
      throw new ClientException.Invalid(malformed.text());
    }
    Collections.shuffle(parsed, random);
    endpoints = List.copyOf(parsed);
    pinned = Math.max(0, urls().indexOf(before));
  }

  /** Whether any endpoint has TLS. */
  public boolean isSecure() {
    return endpoints.stream().anyMatch(Endpoint::isSecure);
  }

  public List<String> urls() {
    return endpoints.stream().map(Endpoint::text).toList();
  }

  /** Sends a request that is safe to repeat, and tries each endpoint in turn. */
  V2Response send(HttpRequest request, RequestTimeouts timeout) throws ClientException {
    return send(request, timeout, true);
  }

  /** Sends a request that must not be repeated. Tries further endpoints only while it is certainly unsent. */
  V2Response sendAtMostOnce(HttpRequest request, RequestTimeouts timeout) throws ClientException {
    return send(request, timeout, false);
  }

  private V2Response send(HttpRequest request, RequestTimeouts timeout, boolean repeatable) throws ClientException {
    var failures = new ArrayList<ClientException>();
    for (int i = 0; i < endpoints.size(); i++) {
      var number = (pinned + i) % endpoints.size();
      try {
        var response = sendTo(endpoints.get(number), request, timeout);
        pinned = number;
        return response;
      } catch (ClientException.Unreachable failed) {
        if (failed.kind() == HttpException.Kind.DEADLINE) {
          throw failed;
        }
        failures.add(failed);
        if (!repeatable && !failed.isUnsent()) {
          break;
        }
      } catch (ClientException.Invalid refused) {
        failures.add(refused);
        if (!repeatable) {
          break;
        }
      }
    }
    throw new ClientException.Unavailable(failures);
  }

  /** Sends a request to one endpoint only. After a failure, the next request uses the next endpoint. */
  V2Response sendToCurrent(HttpRequest request, RequestTimeouts timeout) throws ClientException {
    try {
      return sendTo(endpoints.get(pinned), request, timeout);
    } catch (ClientException failed) {
      pinned = (pinned + 1) % endpoints.size();
      throw failed;
    }
  }

  private V2Response sendTo(Endpoint endpoint, HttpRequest request, RequestTimeouts timeout) throws ClientException {
    curl.accept("curl -X " + request.method() + " " + endpoint.text() + request.target()
        + (request.hasBody() ? " -d \"" + request.body() + "\"" : ""));
    try {
      var response = caller.call(endpoint, login.sign(withEndpointPath(endpoint, request)), timeout);
      if (response.isServerError()) {
        throw new ClientException.Invalid("client: etcd member " + endpoint.text() + describeStatus(response.status()));
      }
      return response;
    } catch (HttpException failed) {
      throw new ClientException.Unreachable(failed);
    }
  }

  /** Prepends the endpoint's path, which it may have behind a proxy. */
  private static HttpRequest withEndpointPath(Endpoint endpoint, HttpRequest request) {
    var path = endpoint.path();
    if (path.isEmpty() || path.equals("/")) {
      return request;
    }
    return new HttpRequest(request.method(), path + request.target(), request.headers(), request.body());
  }

  private static String describeStatus(int status) {
    return switch (status) {
      case 500, 503 -> " has no leader";
      case 501 -> " returns server error [Not Implemented]";
      case 502 -> " returns server error [Bad Gateway]";
      case 504 -> " returns server error [Gateway Timeout]";
      default -> " returns server error []";
    };
  }
}
