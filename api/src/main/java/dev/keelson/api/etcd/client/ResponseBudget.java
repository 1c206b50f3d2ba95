package dev.keelson.api.etcd.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the bytes that the responses of all calls hold together. A response counts from its first byte until its
 * caller requests the next one or the call ends. The call that exceeds the limit fails. Thread-safe.
 */
public final class ResponseBudget implements ClientInterceptor {
  /** Responses up to this size are always accepted, so large ranges cannot make writes and keep-alives fail. */
  private static final int ALWAYS_ACCEPTED_BYTES = 16 << 10;

  private final long bytesMax;
  private final String refusal;
  private final AtomicLong total = new AtomicLong();

  /** {@code refusal} is the description of a failed call's status. */
  public ResponseBudget(long bytesMax, String refusal) {
    this.bytesMax = bytesMax;
    this.refusal = refusal;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    // Clients resume a watch only after UNAVAILABLE.
    var share = new Share(method.getType().clientSendsOneMessage() ? Status.RESOURCE_EXHAUSTED : Status.UNAVAILABLE);
    var traced = options.withStreamTracerFactory(new ClientStreamTracer.Factory() {
      @Override
      public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        return share;
      }
    });
    Context outer = share.context.attach();
    try {
      return new SimpleForwardingClientCall<>(next.newCall(method, traced)) {
        @Override
        public void start(Listener<A> listener, Metadata headers) {
          super.start(new Responses<>(listener, share, outer), headers);
        }

        @Override
        public void request(int messages) {
          share.release();
          super.request(messages);
        }
      };
    } finally {
      share.context.detach(outer);
    }
  }

  /** The bytes that one call holds. */
  private final class Share extends ClientStreamTracer {
    /** Unlike the call itself, its context can be cancelled while another thread sends. */
    private final Context.CancellableContext context = Context.current().withCancellation();
    private final Status status;
    private long held;
    private boolean ended;
    private volatile boolean refused;

    Share(Status status) {
      this.status = status;
    }

    @Override
    public void inboundWireSize(long bytes) {
      if (!take(bytes)) {
        refused = true;
        end();
      }
    }

    private synchronized boolean take(long bytes) {
      if (ended) {
        return true;
      }
      held += bytes;
      return total.addAndGet(bytes) <= bytesMax || held <= ALWAYS_ACCEPTED_BYTES;
    }

    synchronized void release() {
      total.addAndGet(-held);
      held = 0;
    }

    void end() {
      synchronized (this) {
        ended = true;
        release();
      }
      context.close();
    }
  }

  /** Calls back in the caller's context, so that a call that starts there does not end with this one. */
  private final class Responses<A> extends ClientCall.Listener<A> {
    private final ClientCall.Listener<A> caller;
    private final Share share;
    private final Context outer;

    Responses(ClientCall.Listener<A> caller, Share share, Context outer) {
      this.caller = caller;
      this.share = share;
      this.outer = outer;
    }

    @Override
    public void onHeaders(Metadata headers) {
      outer.run(() -> caller.onHeaders(headers));
    }

    @Override
    public void onMessage(A response) {
      if (!share.refused) {
        outer.run(() -> caller.onMessage(response));
      }
    }

    @Override
    public void onReady() {
      outer.run(caller::onReady);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      share.end();
      outer.run(() -> caller.onClose(share.refused ? share.status.withDescription(refusal) : status, trailers));
    }
  }
}
