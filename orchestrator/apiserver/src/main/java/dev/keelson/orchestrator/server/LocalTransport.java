package dev.keelson.orchestrator.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.user.User;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;

/**
 * API access for programs in the server's process: like any request, but without a network connection. The user need
 * not authenticate, and is authorized as usual.
 *
 * <p>Controllers send as many requests at a time as there is work, for example for a thousand pods. Here they wait for
 * one of a few slots. Otherwise they would use up the server's request limit, and other clients would be rejected.
 *
 * <p>Thread-safe. {@link #send} runs the handler on the caller's thread, and {@link #open} on a new one.
 */
final class LocalTransport implements Transport {
  /** Leader election does not wait behind the controllers' work. */
  private static final String LEADER_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-";

  private final Semaphore slots;
  private final ApiHandler handler;
  private final User user;
  private final String program;

  /** All transports of a process share the slots in {@code slots}. */
  LocalTransport(Semaphore slots, ApiHandler handler, User user) {
    this.slots = slots;
    this.handler = handler;
    this.user = user;
    this.program = program(user.name());
  }

  /** Returns the field manager for a user. People and tools expect Kubernetes' names in managedFields. */
  private static String program(String user) {
    return user.startsWith("system:kube-") ? user.substring("system:".length())
        : user.startsWith("system:serviceaccount:kube-system:") ? "kube-controller-manager"
        : "keelson";
  }

  @Override
  public Response send(Request request) {
    var body = new WholeBody();
    var call = new LocalCall(request, program, body);
    if (request.target().startsWith(LEADER_LEASES)) {
      handler.serve(call, user);
      return body.toResponse(call.status().getNow(0));
    }
    try {
      slots.acquire();
      try {
        handler.serve(call, user);
      } finally {
        slots.release();
      }
    } catch (InterruptedException cause) {
      throw interrupted(cause);
    }
    return body.toResponse(call.status().getNow(0));
  }

  @Override
  public StreamingResponse open(Request request) {
    var pipe = new LocalPipe();
    var call = new LocalCall(request, program, pipe);
    Threads.start("local " + request.target(), () -> handler.serve(call, user));
    try {
      return new StreamingResponse(call.status().get(), pipe, call.changes());
    } catch (InterruptedException cause) {
      pipe.close();
      throw interrupted(cause);
    } catch (ExecutionException impossible) {
      throw new IllegalStateException("failed to get the response status", impossible);
    }
  }

  private static Unreachable interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new Unreachable("interrupted", cause);
  }

  private static final class WholeBody implements LocalCall.Sink {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(0);
    private Optional<ObjectNode> document = Optional.empty();

    Response toResponse(int status) {
      return document.map(tree -> new Response(status, tree))
          .orElseGet(() -> new Response(status, bytes.toByteArray()));
    }

    @Override
    public void write(ObjectNode whole) {
      document = Optional.of(whole);
    }

    @Override
    public void write(byte[] chunk, Runnable sent) {
      bytes.writeBytes(chunk);
      sent.run();
    }

    @Override
    public void end() {}

    @Override
    public void abort() {}

    @Override
    public void onDisconnect(Runnable disconnected) {}
  }
}
