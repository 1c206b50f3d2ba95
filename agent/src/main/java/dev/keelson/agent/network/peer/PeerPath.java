package dev.keelson.agent.network.peer;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.liveness.KernelProbe;
import dev.keelson.orchestrator.client.liveness.PeerReports;
import dev.keelson.orchestrator.client.liveness.Reachability;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;

/**
 * Watches the path to one pod network of another node. Both ends of its connection have pod addresses, so its packets
 * travel as those of pods do. Only kernels exchange them, so a stalled or stopped agent stays reachable.
 *
 * <p>A worker "peer path" owns all fields; {@link #verdict()} is for any thread.
 */
final class PeerPath implements AutoCloseable {
  /** The timeouts of the probes that must fail in a row. With a broken connection's two seconds, they total 3.5 s. */
  private static final List<Duration> PROBE_TIMEOUTS =
      List.of(Duration.ofMillis(250), Duration.ofMillis(500), Duration.ofMillis(750));

  /** The time between probes while the peer's agent does not listen, so that there is no connection to hold. */
  private static final Duration REFUSED_PERIOD = Duration.ofSeconds(1);

  private static final Duration SILENT_PERIOD = Duration.ofSeconds(2);

  private final InetAddress source;
  private final InetSocketAddress target;
  private final Tools tools;
  private final Time time;
  private final Listener listener;
  private final KernelProbe probe = KernelProbe.DEFAULT.with(this::socket);
  private final Worker worker = Workers.SYSTEM.named("peer path").dieOnFailure().build(this::watch);
  private volatile Reachability verdict = Reachability.UNKNOWN;
  private int misses;
  private boolean bound;

  /** The path's worker calls these methods. */
  interface Listener {
    void missed() throws InterruptedException;

    void verdictChanged(Reachability before, Reachability now);
  }

  PeerPath(InetAddress source, InetAddress target, Tools tools, Time time, Listener listener) {
    this.source = source;
    this.target = new InetSocketAddress(target, PeerReports.PORT);
    this.tools = tools;
    this.time = time;
    this.listener = listener;
  }

  void start() {
    worker.start();
  }

  /** Returns the verdict, which is unknown at first and while this node lacks its own address. Thread-safe. */
  Reachability verdict() {
    return verdict;
  }

  private Next watch() throws InterruptedException {
    var limit = PROBE_TIMEOUTS.get(Math.min(misses, PROBE_TIMEOUTS.size() - 1));
    long began = time.monotonicNanos();
    probe.watch(target, limit, this::onProbeResult);
    if (misses > 0) {
      listener.missed();
    }
    var period = misses == 0 ? REFUSED_PERIOD : misses < PROBE_TIMEOUTS.size() ? limit : SILENT_PERIOD;
    return Next.after(period.minusNanos(time.monotonicNanos() - began));
  }

  private SocketChannel socket() throws IOException {
    bound = false;
    var channel = tools.runInNamespace(SocketChannel::open);
    try {
      channel.bind(new InetSocketAddress(source, 0));
    } catch (IOException failed) {
      channel.close();
      throw failed;
    }
    bound = true;
    return channel;
  }

  /** Counts any error of a bound socket, such as a missing route, as a miss, because it affects pods too. */
  private void onProbeResult(Reachability result) {
    if (Thread.currentThread().isInterrupted()) {
      return;
    }
    if (result == Reachability.ANSWERS || !bound) {
      misses = 0;
      setVerdict(bound ? Reachability.ANSWERS : Reachability.UNKNOWN);
    } else if (misses < PROBE_TIMEOUTS.size() && ++misses == PROBE_TIMEOUTS.size()) {
      setVerdict(Reachability.SILENT);
    }
  }

  private void setVerdict(Reachability now) {
    var before = verdict;
    verdict = now;
    if (now != before) {
      listener.verdictChanged(before, now);
    }
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
