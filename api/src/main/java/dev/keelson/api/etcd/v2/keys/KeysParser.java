package dev.keelson.api.etcd.v2.keys;

import dev.keelson.api.etcd.v2.keys.KeysParameters.InvalidParameter;
import dev.keelson.api.etcd.v2.text.Form;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.Comparison;
import dev.keelson.store.v2.TreeCommand;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.watch.TreeWatchRequest;
import java.nio.charset.StandardCharsets;
import java.util.function.LongSupplier;

/** Determines the operation from the method and parameters of a request. */
final class KeysParser {
  /** The URL prefix, which is followed by the path in the tree. */
  static final String PREFIX = "/v2/keys";

  private final LongSupplier nowNanos;

  /** {@code nowNanos} supplies the Unix time, from which TTLs count. */
  KeysParser(LongSupplier nowNanos) {
    this.nowNanos = nowNanos;
  }

  KeysRequest parse(HttpCall call) {
    try {
      var method = call.method();
      var parameters = KeysParameters.check(Form.of(call), method);
      var path = path(call.pathOctets());
      boolean recursive = parameters.flags().recursive();
      return switch (method) {
        case "GET", "HEAD" -> read(path, parameters, method.equals("GET"));
        case "PUT" -> new KeysRequest.Write(put(path, parameters), recursive, parameters.flags().silent());
        case "POST" -> new KeysRequest.Write(post(path, parameters), recursive, parameters.flags().silent());
        case "DELETE" -> new KeysRequest.Write(delete(path, parameters), recursive, false);
        default -> throw new IllegalArgumentException("unsupported method for /v2/keys: " + method);
      };
    } catch (InvalidParameter invalid) {
      return new KeysRequest.Refused(invalid.error());
    }
  }

  /** The path is already normalized, except for a trailing slash. */
  private static TreePath path(String octets) {
    int end = octets.endsWith("/") ? octets.length() - 1 : octets.length();
    return end <= PREFIX.length()
        ? TreePath.key("/")
        : TreePath.key(Bytes.wrap(octets.substring(PREFIX.length(), end).getBytes(StandardCharsets.ISO_8859_1)));
  }

  /** A quorum read has precedence over a watch; HEAD supports neither. */
  private static KeysRequest read(TreePath path, KeysParameters parameters, boolean isGet) {
    var flags = parameters.flags();
    if (isGet && flags.waits() && !flags.quorum()) {
      return new KeysRequest.Watch(
          new TreeWatchRequest(path, flags.recursive(), flags.streams(), parameters.waitIndex()));
    }
    return new KeysRequest.Read(path, flags.recursive(), isGet && flags.quorum());
  }

  private TreeCommand put(TreePath path, KeysParameters parameters) {
    var ttl = parameters.lifetime(nowNanos.getAsLong());
    boolean dir = parameters.flags().dir();
    if (parameters.prevExist().isPresent() && !parameters.prevExist().get()) {
      return new TreeCommand.Create(path, dir, parameters.value(), ttl);
    }
    if (parameters.compares()) {
      return new TreeCommand.CompareAndSwap(path, comparison(parameters), parameters.value(), ttl);
    }
    return parameters.prevExist().isPresent()
        ? new TreeCommand.Update(path, parameters.value(), ttl)
        : new TreeCommand.Set(path, dir, parameters.value(), ttl);
  }

  private TreeCommand post(TreePath path, KeysParameters parameters) {
    return new TreeCommand.CreateInOrder(
        path, parameters.flags().dir(), parameters.value(), parameters.lifetime(nowNanos.getAsLong()));
  }

  private TreeCommand delete(TreePath path, KeysParameters parameters) {
    long now = nowNanos.getAsLong();
    var flags = parameters.flags();
    return parameters.compares()
        ? new TreeCommand.CompareAndDelete(path, comparison(parameters), now)
        : new TreeCommand.Delete(path, flags.dir(), flags.recursive(), now);
  }

  private static Comparison comparison(KeysParameters parameters) {
    return new Comparison(parameters.prevValue(), parameters.prevIndex());
  }
}
