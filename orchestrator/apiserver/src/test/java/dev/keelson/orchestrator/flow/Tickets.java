package dev.keelson.orchestrator.flow;

import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates requests, and reads their state. */
final class Tickets {
  private Tickets() {}

  /** May wait for 15 s. The schema has the level's name. */
  static FlowRequest work(FlowClock time, String level, String user, String verb, long bytes) {
    var groups = user.startsWith(Names.NODE_PREFIX) ? List.of(Names.NODES) : List.<String>of();
    return new FlowRequest(new Flow(level, level, user, "", ""), new User(user, "", groups, Map.of()),
        new RequestInfo(verb, "/path", Optional.empty()), bytes, time.nanos() + Duration.ofSeconds(15).toNanos());
  }

  static List<Ticket> many(int count, Supplier<Ticket> ticket) {
    return Stream.generate(ticket).limit(count).toList();
  }

  /** The verdict's label, or "waiting". */
  static String state(Ticket ticket) {
    return ticket.verdict().isDone() ? ticket.verdict().join().reason() : "waiting";
  }

  static long count(String state, List<Ticket> tickets) {
    return tickets.stream().filter(ticket -> state(ticket).equals(state)).count();
  }
}
