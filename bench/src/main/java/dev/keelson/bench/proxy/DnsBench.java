package dev.keelson.bench.proxy;

import dev.keelson.agent.network.dns.ClusterDns;
import dev.keelson.agent.network.dns.RecordFeed;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.base.time.SystemTime;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * Measures DNS queries for Services over loopback. The client threads share this process with the server, so the rate
 * is per CPU second of the server's thread.
 */
final class DnsBench {
  /** The number of client threads, each with one query in flight. */
  private static final int CLIENTS = 8;

  private DnsBench() {}

  record Result(double perSecondOfProcessor, double p99Millis) {}

  static Result run(Services services, int count, int queries) throws Exception {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (var book = ServiceCache.start(services.api(), new Random(1));
        var feed = feed(book);
        var dns = ClusterDns.start(address, "cluster.local", List::of, feed, Instant::now, new Random(1))) {
      dns.ready().join();
      sendQueries(dns.address(), count, queries); // warm
      long before = processorNanos();
      var times = sendQueries(dns.address(), count, queries);
      double seconds = (processorNanos() - before) / 1e9;
      Arrays.sort(times);
      return new Result(times.length / seconds, times[times.length * 99 / 100] / 1e6);
    }
  }

  private static InputStream feed(ServiceCache book) throws IOException {
    var pipe = Pipe.open();
    Thread.ofVirtual().start(() -> RecordFeed.write(book, Channels.newOutputStream(pipe.sink())));
    return Channels.newInputStream(pipe.source());
  }

  private static long processorNanos() {
    var threads = ManagementFactory.getThreadMXBean();
    return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
        .filter(thread -> thread != null && thread.getThreadName().equals("dns"))
        .mapToLong(thread -> threads.getThreadCpuTime(thread.getThreadId())).sum();
  }

  private static long[] sendQueries(InetSocketAddress server, int services, int queries) throws Exception {
    var times = new long[queries / CLIENTS * CLIENTS];
    var threads = new Thread[CLIENTS];
    for (int client = 0; client < CLIENTS; client++) {
      int first = client;
      threads[client] = Thread.ofPlatform().start(() -> {
        try (var socket = new DatagramSocket()) {
          socket.connect(server);
          socket.setSoTimeout(5_000);
          var response = new DatagramPacket(new byte[512], 512);
          for (int i = first; i < times.length; i += CLIENTS) {
            var request = query(i % services);
            long begin = SystemTime.CLOCK.monotonicNanos();
            socket.send(new DatagramPacket(request, request.length));
            response.setLength(512);
            socket.receive(response);
            times[i] = SystemTime.CLOCK.monotonicNanos() - begin;
          }
        } catch (Exception failed) {
          throw new IllegalStateException(failed);
        }
      });
    }
    for (var thread : threads) {
      thread.join();
    }
    return times;
  }

  private static byte[] query(int service) {
    var text = new StringBuilder("\0\7\1\0\0\1\0\0\0\0\0\0");
    for (var label : new String[] {"s" + service, "default", "svc", "cluster", "local", ""}) {
      text.append((char) label.length()).append(label);
    }
    return text.append("\0\1\0\1").toString().getBytes(StandardCharsets.ISO_8859_1);
  }
}
