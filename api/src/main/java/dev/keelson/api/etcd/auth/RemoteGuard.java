package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.call.Reads;
import dev.keelson.api.proto.etcd.AlarmRequest;
import dev.keelson.api.proto.etcd.DefragmentRequest;
import dev.keelson.api.proto.etcd.LeaseGrantRequest;
import dev.keelson.api.proto.etcd.LeaseLeasesRequest;
import dev.keelson.api.proto.etcd.LeaseTimeToLiveRequest;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.api.proto.etcd.StatusRequest;
import dev.keelson.store.Store;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Enforces a {@link Reservation}, whether or not users are enabled. Requests that are not listed are refused. */
public final class RemoteGuard {
  /** Begins as etcd's error does, which clients search for. */
  public static final String REFUSAL = EtcdError.PERMISSION_DENIED.text() + ": over http://, other machines cannot"
      + " bypass the permissions of Kubernetes; connect from this machine, use an https:// client URL, or start the"
      + " server with --insecure-client-urls";
  static final Status REFUSED = Status.PERMISSION_DENIED.withDescription(REFUSAL);

  private final List<Bytes> prefixes;
  private final Predicate<InetAddress> isThisMachine;
  private final KeyRules keys;

  RemoteGuard(Reservation reservation, Store store, Reads reads) {
    this.prefixes = reservation.prefixes().stream().map(Bytes::utf8).toList();
    this.isThisMachine = reservation.isThisMachine();
    this.keys = new KeyRules(store, reads, (_, range) -> !isReserved(range));
  }

  /** Whether a client that connects from this address without TLS is restricted. */
  public boolean restricts(InetSocketAddress client) {
    return !prefixes.isEmpty() && !isThisMachine.test(client.getAddress());
  }

  boolean restricts(Attributes connection) {
    return connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress client
        && connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION) == null && restricts(client);
  }

  /** Whether a range includes a reserved key. */
  boolean isReserved(KeyRange range) {
    return !range.isEmpty()
        && prefixes.stream().anyMatch(prefix -> range.contains(prefix) || range.from().startsWith(prefix));
  }

  /** Fails unless a restricted client may send the request. */
  CompletableFuture<Void> check(Object request) {
    return keys.permit(request).orElseGet(() -> CompletableFuture.completedFuture(isHarmless(request)))
        .thenAccept(permitted -> {
          if (!permitted) {
            throw REFUSED.asRuntimeException();
          }
        });
  }

  /** Not among them: a compaction ends the watches of reserved keys, and hashes let a client test guessed values. */
  private static boolean isHarmless(Object request) {
    return switch (request) {
      case LeaseGrantRequest _, LeaseTimeToLiveRequest _, LeaseLeasesRequest _, MemberListRequest _, StatusRequest _,
          DefragmentRequest _ -> true;
      case AlarmRequest alarm -> alarm.getAction() == AlarmRequest.AlarmAction.GET;
      default -> false;
    };
  }
}
