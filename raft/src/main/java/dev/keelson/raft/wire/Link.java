package dev.keelson.raft.wire;

import dev.keelson.base.time.Time;
import dev.keelson.raft.traffic.PeerTraffic;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to one other member: opened when first needed, and again after it broke. Requests arrive in the order
 * in which they were sent, as long as the connection lasts. The public methods are thread-safe; only the replica's loop
 * calls the others, except for {@link #parts} and {@link #setUrls}.
 */
public final class Link {
  private static final Logger LOG = LoggerFactory.getLogger(Link.class);

  private enum State { IDLE, CONNECTING, UP, DOWN, CLOSED }

  private final Hello hello;
  private final PeerAddress address;
  private final Dialer dialer;
  private final NettyLoop loop;
  private final Time time;
  private final PeerTraffic traffic;
  private final Runnable onRemoved;
  private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
  private final AtomicReference<@Nullable Channel> channel = new AtomicReference<>();
  private final OpenCalls calls = new OpenCalls();
  private final Deque<ByteBuf> unsent = new ArrayDeque<>();
  private final RetryDelay retryDelay;
  private final AtomicLong upSinceNanos = new AtomicLong();
  private final TlsMismatchLog tlsMismatchLog = new TlsMismatchLog();
  private final SendProgress sendProgress;
  private Optional<PeerUrl> dialed = Optional.empty();
  /** Whether a frame has arrived since the last {@link #expireOverdue}. */
  private boolean receivedFrame;
  private long silentSinceNanos;

  /** The callback runs when the other member reports that this one was removed from the cluster. */
  Link(
      Hello hello, PeerAddress address, Dialer dialer, NettyLoop loop, Time time, PeerTraffic traffic,
      Runnable onRemoved) {
    this.hello = hello;
    this.address = address;
    this.dialer = dialer;
    this.loop = loop;
    this.time = time;
    this.traffic = traffic;
    this.onRemoved = onRemoved;
    this.retryDelay = new RetryDelay(time);
    this.sendProgress = new SendProgress(time.monotonicNanos());
  }

  /** Sends a request. The future completes on the loop, and fails on a timeout or without a connection. */
  public CompletableFuture<byte[]> call(Method method, Payload request, Duration timeout) {
    return call(method, request, timeout, true);
  }

  /** Sends a request that is always answered promptly, so a timeout also closes the connection. */
  public CompletableFuture<byte[]> callOrDisconnect(Method method, Payload request, Duration timeout) {
    return call(method, request, timeout, false);
  }

  /** Sends a message without a response, if there is a connection. */
  public void sendOneWay(Method method, Payload message) {
    loop.post(() -> {
      Channel up = channel.get();
      if (state.get() == State.UP && up != null) {
        traffic.sent(hello.to(), message.size());
        ChannelFuture _ =
            up.writeAndFlush(Frame.request(up.alloc(), Frame.ONE_WAY, method, message), up.voidPromise());
      }
    });
  }

  /** Whether a message would be sent soon. */
  public boolean isUsable() {
    Channel now = channel.get();
    return switch (state.get()) {
      case IDLE, CONNECTING -> true;
      case UP -> now != null && now.isWritable();
      case DOWN -> retryDelay.isOver();
      case CLOSED -> false;
    };
  }

  /** Whether the connection broke or the last attempt to connect failed. */
  public boolean isDown() {
    return state.get() == State.DOWN;
  }

  /** Returns the age of the connection; empty if there is none. */
  public Optional<Duration> upFor() {
    long since = upSinceNanos.get();
    return state.get() == State.UP ? Optional.of(Duration.ofNanos(time.monotonicNanos() - since)) : Optional.empty();
  }

  /** Sends a request with a response in many parts, on a connection of its own; the caller must close it. */
  Parts parts(Method method, byte[] request) {
    PeerUrl url = address.next()
        .orElseThrow(() -> new IllegalStateException("no peer URL is known for member " + name()));
    return PartStream.open(hello, method, request, url, dialer, Limits.PART_TIMEOUT);
  }

  /** Whether a further connection is accepted, at the URL that was used last. */
  CompletableFuture<Boolean> accepts() {
    return dialed.or(address::next).map(dialer::accepts).orElseGet(
        () -> CompletableFuture.failedFuture(new IOException("no peer URL is known for member " + name())));
  }

  /** Sets the URLs for the next connection attempt. */
  void setUrls(List<String> peerUrls) {
    address.setUrls(peerUrls);
  }

  /** Reconnects at once if the link is down. */
  void retryNow() {
    loop.assertOwned();
    if (state.get() == State.DOWN) {
      retryDelay.connected();
      connect();
    }
  }

  /** Fails overdue calls. A connection that is still sending is kept, because a request may not have left yet. */
  void expireOverdue() {
    loop.assertOwned();
    long now = time.monotonicNanos();
    Map<Long, OpenCalls.Call> overdue = calls.overdue(now, sendProgress.check(channel.get(), now));
    overdue.keySet()
        .forEach(id -> failUnanswered(id, new TimeoutException("member " + name() + " did not respond in time")));
    if (overdue.values().stream().anyMatch(call -> !call.patient())) {
      disconnect("it did not respond in time");
    }
    if (receivedFrame || (state.get() != State.CONNECTING && calls.isEmpty())) {
      receivedFrame = false;
      silentSinceNanos = now;
    } else if (now - silentSinceNanos >= Limits.RESOLVE_AGAIN_AFTER.toNanos()) {
      silentSinceNanos = now;
      reconnectIfMoved();
    }
  }

  /** The old address of a member that has moved is often just silent, and the timeouts for that take seconds. */
  private void reconnectIfMoved() {
    Channel silent = channel.get();
    if (silent != null && dialed.isPresent()) {
      var _ = dialer.hasMoved(dialed.get(), silent).thenAccept(moved -> loop.post(() -> {
        if (moved && silent.equals(channel.get())) {
          disconnect("its host name resolves to a new address");
          retryNow();
        }
      }));
    }
  }

  void close() {
    loop.assertOwned();
    state.set(State.CLOSED);
    Channel now = channel.getAndSet(null);
    if (now != null) {
      ChannelFuture _ = now.close();
    }
    failAll(new IOException("this member is stopping"));
  }

  private CompletableFuture<byte[]> call(Method method, Payload request, Duration timeout, boolean keepOpen) {
    CompletableFuture<byte[]> response = new CompletableFuture<>();
    if (!calls.reserve()) {
      response.completeExceptionally(new IOException("too many pending requests to member " + name()));
      return response;
    }
    OpenCalls.Call call = new OpenCalls.Call(response, time.monotonicNanos() + timeout.toNanos(), keepOpen);
    loop.post(() -> send(method, request, call));
    return response;
  }

  private void send(Method method, Payload request, OpenCalls.Call call) {
    if (state.get() == State.IDLE || (state.get() == State.DOWN && retryDelay.isOver())) {
      connect();
    }
    Channel up = channel.get();
    if (state.get() == State.DOWN || state.get() == State.CLOSED || up == null) {
      traffic.failed(hello.to());
      calls.release();
      call.answer().completeExceptionally(new IOException("no connection to member " + name()));
      return;
    }
    long id = calls.add(call);
    traffic.sent(hello.to(), request.size());
    ByteBuf frame = Frame.request(up.alloc(), id, method, request);
    if (state.get() == State.UP) {
      ChannelFuture _ = up.writeAndFlush(frame, up.voidPromise());
    } else {
      unsent.add(frame);
    }
  }

  private void connect() {
    Optional<PeerUrl> url = address.next();
    if (url.isEmpty()) {
      retryDelay.addressMissing();
      state.set(State.DOWN);
      return;
    }
    state.set(State.CONNECTING);
    dialed = url;
    ChannelFuture connecting = dialer.dial(url.get(), () -> new FrameReceiver(this, tlsMismatchLog));
    channel.set(connecting.channel());
    ChannelFuture _ = connecting.addListener((ChannelFutureListener) this::connected);
  }

  private void connected(ChannelFuture connecting) {
    Channel now = connecting.channel();
    if (!now.equals(channel.get())) {
      ChannelFuture _ = now.close();
      return;
    }
    if (!connecting.isSuccess()) {
      onDisconnected(now, connecting.cause());
      return;
    }
    upSinceNanos.set(time.monotonicNanos());
    state.set(State.UP);
    retryDelay.connected();
    ByteBuf greeting = Frame.encode(now.alloc(), Frame.Kind.HELLO, 0, Payload.of(hello.toBytes()));
    ChannelFuture _ = now.write(greeting, now.voidPromise());
    while (!unsent.isEmpty()) {
      ChannelFuture _ = now.write(unsent.remove(), now.voidPromise());
    }
    now.flush();
  }

  private void disconnect(String why) {
    Channel now = channel.get();
    if (now != null) {
      LOG.info("closing the connection to member {}: {}", name(), why);
      onDisconnected(now, new IOException(why));
      ChannelFuture _ = now.close();
    }
  }

  /** Called on the loop when the connection is lost or could not be established. */
  void onDisconnected(Channel lost, Throwable cause) {
    if (!channel.compareAndSet(lost, null)) {
      return;
    }
    String what = "lost the connection to member " + name();
    IOException why = state.get() == State.UP ? new ConnectionClosed(what, cause) : new IOException(what, cause);
    if (state.get() == State.CONNECTING) {
      retryDelay.attemptFailed();
    } else {
      retryDelay.connectionLost();
    }
    state.set(State.DOWN);
    LOG.debug("no connection to member {}: {}", name(), cause.toString());
    failAll(why);
  }

  private void failAll(Exception why) {
    unsent.forEach(ByteBuf::release);
    unsent.clear();
    calls.ids().forEach(id -> failUnanswered(id, why));
  }

  /** Fails a call that got no response, and counts it. */
  private void failUnanswered(long id, Exception why) {
    traffic.failed(hello.to());
    fail(id, why);
  }

  private void fail(long id, Exception why) {
    OpenCalls.Call call = calls.remove(id);
    if (call != null) {
      call.answer().completeExceptionally(why);
    }
  }

  void received(Channel from, Frame frame) {
    if (!from.equals(channel.get())) {
      return; // the frame is from an abandoned connection
    }
    receivedFrame = true;
    switch (frame.kind()) {
      case ANSWER -> {
        OpenCalls.Call call = calls.remove(frame.call());
        if (call != null) {
          traffic.received(hello.to(), frame.payload().size());
          call.answer().complete(frame.payload().array());
        }
      }
      case REFUSAL -> {
        if (frame.call() == 0) {
          refused(frame.text());
        }
        fail(frame.call(), new IOException(frame.text()));
      }
      case HELLO, REQUEST, PART -> disconnect("it sent an unexpected " + frame.kind() + " frame");
    }
  }

  private void refused(String reason) {
    LOG.warn("member {} rejected this member's connection: {}", name(), reason);
    if (reason.equals(PeerListener.REMOVED)) {
      onRemoved.run();
    }
  }

  private String name() {
    return Long.toHexString(hello.to());
  }
}
