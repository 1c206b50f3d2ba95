package dev.keelson.agent.network.dns;

import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/** A DNS server in the test's own process, on a free port of the loopback address. */
record SampleDns(ClusterDns server, ServiceCache services, Thread feeder) implements AutoCloseable {
  static SampleDns start(String domain, List<InetSocketAddress> upstreams, MemoryApi api) throws Exception {
    var services = ServiceCache.start(api, new Random(1));
    var pipe = Pipe.open();
    var feeder = Threads.start("dns feed", () -> RecordFeed.write(services, Channels.newOutputStream(pipe.sink())));
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    var server = ClusterDns.start(
        address, domain, () -> upstreams, Channels.newInputStream(pipe.source()), () -> Instant.EPOCH, new Random(1));
    server.ready().get();
    return new SampleDns(server, services, feeder);
  }

  @Override
  public void close() throws IOException {
    feeder.interrupt();
    server.close();
    services.close();
  }
}
