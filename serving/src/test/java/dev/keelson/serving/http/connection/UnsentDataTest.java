package dev.keelson.serving.http.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class UnsentDataTest {
  private final MockTicker clock = Ticker.newMockTicker();
  private final SlowReaders readers = new SlowReaders(100);

  private EmbeddedChannel open(LongSupplier waitingBytes) {
    var channel = EmbeddedChannel.builder().ticker(clock).build();
    var unsentData = new UnsentData(readers, channel);
    unsentData.precededBy(waitingBytes);
    channel.pipeline().addFirst(unsentData);
    clock.advance(1, TimeUnit.SECONDS);
    return channel;
  }

  @Test
  void a_watch_that_was_quiet_for_long_does_not_make_room_for_who_does_not_read() {
    var events = new AtomicLong();
    var quiet = open(events::get);
    var greedy = open(() -> 60);
    greedy.flush();
    clock.advance(1, TimeUnit.SECONDS);
    greedy.flush(); // an answer to a ping, say
    events.set(60);
    quiet.flush();
    quiet.runPendingTasks();
    greedy.runPendingTasks();
    assertEquals(List.of(true, false), List.of(quiet.isOpen(), greedy.isOpen()));
  }
}
