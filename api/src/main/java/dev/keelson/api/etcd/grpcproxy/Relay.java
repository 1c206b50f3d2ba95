package dev.keelson.api.etcd.grpcproxy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Passes one call of any kind to a member. Each side is read only as fast as the other one receives. The event loops of
 * both connections call it.
 */
final class Relay<Q, A> extends ServerCall.Listener<Q> {
  private final ServerCall<Q, A> client;
  private final ClientCall<Q, A> member;
  /** Set while the receiver is not ready. The thread that clears a flag requests the next message. */
  private final AtomicBoolean requestWaits = new AtomicBoolean();
  private final AtomicBoolean responseWaits = new AtomicBoolean();

  private Relay(ServerCall<Q, A> client, ClientCall<Q, A> member) {
    this.client = client;
    this.member = member;
  }

  static <Q, A> ServerMethodDefinition<Q, A> define(Channel members, MethodDescriptor<Q, A> method) {
    return ServerMethodDefinition.create(method, (client, headers) -> {
      var relay = new Relay<>(client, members.newCall(method, CallOptions.DEFAULT));
      relay.member.start(relay.new Responses(), Upstream.headers(headers));
      relay.member.request(1);
      client.request(1);
      return relay;
    });
  }

  @Override
  public void onMessage(Q request) {
    member.sendMessage(request);
    requestWaits.set(true);
    readRequest();
  }

  @Override
  public void onHalfClose() {
    member.halfClose();
  }

  @Override
  public void onCancel() {
    member.cancel("the client has cancelled the call", null);
  }

  @Override
  public void onReady() {
    if (client.isReady() && responseWaits.getAndSet(false)) {
      member.request(1);
    }
  }

  private void readRequest() {
    if (member.isReady() && requestWaits.getAndSet(false)) {
      client.request(1);
    }
  }

  private final class Responses extends ClientCall.Listener<A> {
    @Override
    public void onHeaders(Metadata headers) {
      client.sendHeaders(new Metadata());
    }

    @Override
    public void onMessage(A response) {
      client.sendMessage(response);
      if (!client.getMethodDescriptor().getType().serverSendsOneMessage()) {
        responseWaits.set(true);
        Relay.this.onReady();
      }
    }

    @Override
    public void onReady() {
      readRequest();
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      client.close(Upstream.forClient(status), new Metadata());
    }
  }
}
