package dev.keelson.api.etcd.recipe;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.base.worker.Threads;
import dev.keelson.serving.grpc.InProcessCalls;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates gRPC methods from blocking code. Each call has a virtual thread, which is interrupted when the client cancels
 * the call.
 */
final class BlockingMethods {
  @FunctionalInterface
  interface Work<Q, A> {
    /** Emits one response, or several if the method is a stream. */
    void run(Client client, Q request, Consumer<A> responses) throws InterruptedException;
  }

  private BlockingMethods() {}

  static <Q, A> ServerMethodDefinition<Q, A> method(
      MethodDescriptor<Q, A> descriptor, InProcessCalls services, Work<Q, A> work) {
    return ServerMethodDefinition.create(descriptor, (call, headers) -> {
      call.request(1);
      call.sendHeaders(new Metadata());
      return new Listener<>(call, new Client(services, headers, call.getAttributes()), work);
    });
  }

  private static final class Listener<Q, A> extends ServerCall.Listener<Q> {
    private final ServerCall<Q, A> call;
    private final Client client;
    private final Work<Q, A> work;
    private final Semaphore ready = new Semaphore(0);
    private @Nullable Thread thread;

    Listener(ServerCall<Q, A> call, Client client, Work<Q, A> work) {
      this.call = call;
      this.client = client;
      this.work = work;
    }

    @Override
    public void onMessage(Q request) {
      thread = Threads.start(String.valueOf(call.getMethodDescriptor().getBareMethodName()), () -> run(request));
    }

    @Override
    public void onReady() {
      ready.release();
    }

    @Override
    public void onCancel() {
      if (thread != null) {
        thread.interrupt();
      }
    }

    /** Maps refusals to UNKNOWN as etcd does; clients match their text. Temporary failures keep their code. */
    private static Status clientStatus(Status refusal) {
      return switch (refusal.getCode()) {
        case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> refusal;
        default -> Status.UNKNOWN.withDescription(refusal.getDescription());
      };
    }

    /** Blocks until the client of a stream has read enough or has disconnected. */
    private void send(A response) {
      boolean streams = !call.getMethodDescriptor().getType().serverSendsOneMessage();
      var _ = ready.drainPermits();
      try {
        while (streams && !call.isReady()) {
          ready.acquire();
        }
      } catch (InterruptedException cancelled) {
        Thread.currentThread().interrupt();
      }
      call.sendMessage(response);
    }

    private void run(Q request) {
      Status outcome = Status.OK;
      try {
        work.run(client, request, this::send);
      } catch (InterruptedException _) {
        outcome = Status.CANCELLED.withDescription("context canceled");
      } catch (RuntimeException refused) {
        outcome = clientStatus(Errors.status(refused));
      }
      call.close(outcome, new Metadata());
    }
  }
}
