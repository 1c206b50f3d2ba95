package dev.keelson.etcdctl.v2.client;

import dev.keelson.etcdctl.v2.http.HttpRequest;
import dev.keelson.etcdctl.v2.http.RequestTimeouts;
import java.util.Optional;
import java.util.function.Supplier;

/** The client for {@code /v2/keys}. */
public final class KeysClient {
  private static final String KEYS = "/v2/keys";

  private final Cluster cluster;
  private final Supplier<RequestTimeouts> timeout;

  /** The preconditions of a change. Empty and zero values are not checked. */
  public record Preconditions(String value, String index, Optional<Boolean> exists) {
    public static final Preconditions NONE = new Preconditions("", "0", Optional.empty());

    public static Preconditions exists(boolean exists) {
      return new Preconditions("", "0", Optional.of(exists));
    }
  }

  /** {@code timeout} supplies the timeouts for a request that starts now. */
  public KeysClient(Cluster cluster, Supplier<RequestTimeouts> timeout) {
    this.cluster = cluster;
    this.timeout = timeout;
  }

  public record GetOptions(boolean quorum, boolean recursive, boolean sorted) {}

  public KeyEvent get(String key, GetOptions options) throws ClientException {
    var query = new QueryBuilder().with("quorum", Boolean.toString(options.quorum()))
        .with("recursive", Boolean.toString(options.recursive())).with("sorted", Boolean.toString(options.sorted()));
    return KeyEvent.of(cluster.send(HttpRequest.get(path(key) + query.asQuery()), timeout.get()));
  }

  /** Sets a key. A TTL that is not positive means no expiry. */
  public KeyEvent set(String key, String value, Preconditions expected, long ttl) throws ClientException {
    var query = query(expected).withUnlessEmpty("prevExist", expected.exists().map(String::valueOf).orElse(""));
    return put(key, query, new QueryBuilder().with("value", value), expected, ttl);
  }

  public KeyEvent setDirectory(String key, Preconditions expected, long ttl) throws ClientException {
    var query = new QueryBuilder().with("dir", "true")
        .withUnlessEmpty("prevExist", expected.exists().map(String::valueOf).orElse(""));
    return put(key, query, new QueryBuilder(), expected, ttl);
  }

  private KeyEvent put(String key, QueryBuilder query, QueryBuilder form, Preconditions expected, long ttl)
      throws ClientException {
    var request = HttpRequest.form("PUT", path(key) + query.asQuery(), withTtl(form, ttl).encoded());
    boolean creates = expected.exists().equals(Optional.of(false));
    return KeyEvent.of(creates ? cluster.sendToCurrent(request, timeout.get()) : cluster.send(request, timeout.get()));
  }

  /** Creates a key in the directory with a sequential name that the server chooses. */
  public KeyEvent createInOrder(String directory, String value, long ttl) throws ClientException {
    var form = withTtl(new QueryBuilder().with("value", value), ttl);
    var request = HttpRequest.form("POST", path(directory), form.encoded());
    return KeyEvent.of(cluster.sendAtMostOnce(request, timeout.get()));
  }

  public KeyEvent delete(String key, boolean recursive, boolean directory, Preconditions expected)
      throws ClientException {
    var query = query(expected).withIf(recursive, "recursive").withIf(directory, "dir");
    return KeyEvent.of(cluster.sendToCurrent(HttpRequest.delete(path(key) + query.asQuery()), timeout.get()));
  }

  /** Waits for the first change at or after an index, or for the next change if the index is 0. */
  public KeyEvent await(String key, boolean recursive, long index) throws ClientException {
    var query = new QueryBuilder().with("recursive", Boolean.toString(recursive)).with("wait", "true")
        .with("waitIndex", Long.toUnsignedString(index));
    while (true) {
      var response = cluster.send(HttpRequest.get(path(key) + query.asQuery()), timeout.get());
      if (!response.body().isEmpty()) {
        return KeyEvent.of(response);
      }
    }
  }

  private static QueryBuilder query(Preconditions expected) {
    return new QueryBuilder().withUnlessEmpty("prevValue", expected.value())
        .withUnlessEmpty("prevIndex", expected.index().equals("0") ? "" : expected.index());
  }

  private static QueryBuilder withTtl(QueryBuilder form, long ttl) {
    return ttl > 0 ? form.with("ttl", Long.toString(ttl)) : form;
  }

  private static String path(String key) {
    return KEYS + QueryBuilder.encodePath(key.startsWith("/") ? key : "/" + key);
  }
}
