package dev.keelson.serving.http.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConnectionTrackerTest {
  /** Leaves when it is asked to. */
  private static final class Polite extends ChannelInboundHandlerAdapter {
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof Drain) {
        var _ = context.close();
      }
    }
  }

  private static List<EmbeddedChannel> enter(ConnectionTracker connectionTracker, int count, boolean secure) {
    var channels = IntStream.range(0, count).mapToObj(_ -> new EmbeddedChannel(new Polite())).toList();
    channels.forEach(channel -> connectionTracker.register(channel, secure));
    return channels;
  }

  private static TrackedConnection trackedConnection(ConnectionTracker connectionTracker, Channel channel) {
    return new TrackedConnection(connectionTracker, channel);
  }

  private static List<Boolean> open(List<EmbeddedChannel> channels) {
    channels.forEach(EmbeddedChannel::runPendingTasks);
    return channels.stream().map(Channel::isOpen).toList();
  }

  @Test
  void the_one_that_was_silent_longest_makes_room() {
    var connectionTracker = new ConnectionTracker(3, 10);
    var first = enter(connectionTracker, 3, false);
    trackedConnection(connectionTracker, first.getFirst()).requestStarted();
    assertEquals(List.of(true), open(enter(connectionTracker, 1, false)));
    assertEquals(List.of(true, false, true), open(first));
  }

  @Test
  void then_strangers_who_rest_and_never_those_who_are_served_or_known() {
    var connectionTracker = new ConnectionTracker(4, 10);
    var channels = enter(connectionTracker, 4, false);
    var guests = channels.stream().map(channel -> trackedConnection(connectionTracker, channel)).toList();
    guests.forEach(TrackedConnection::requestStarted);
    guests.get(1).authenticated();
    guests.get(1).becameIdle();
    guests.get(3).becameIdle();
    guests.get(2).becameIdle();
    assertEquals(List.of(true), open(enter(connectionTracker, 1, false)));
    assertEquals(List.of(true, true, true, false), open(channels));
    guests.get(2).requestStarted();
    var late = enter(connectionTracker, 2, false);
    assertEquals(List.of(false, true), open(late), "the one before has not asked for anything");
    trackedConnection(connectionTracker, late.getLast()).requestStarted();
    assertEquals(List.of(false), open(enter(connectionTracker, 1, false)), "no place for the newcomer");
    assertEquals(List.of(true, true, true, false), open(channels));
  }

  @Test
  void handshakes_are_fewer_than_those_who_only_wait() {
    var connectionTracker = new ConnectionTracker(100, 2);
    var waiting = enter(connectionTracker, 5, false);
    assertEquals(List.of(false, true, true), open(enter(connectionTracker, 3, true)));
    assertEquals(List.of(true, true, true, true, true), open(waiting));
  }

  @Test
  void who_has_left_counts_no_more() {
    var connectionTracker = new ConnectionTracker(2, 2);
    var first = enter(connectionTracker, 2, true);
    first.forEach(EmbeddedChannel::finish);
    assertEquals(List.of(true, true), open(enter(connectionTracker, 2, true)));
  }
}
