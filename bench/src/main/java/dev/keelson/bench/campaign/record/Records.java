package dev.keelson.bench.campaign.record;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** All observations of one campaign. Each list is ordered by time. */
public record Records(
    boolean witness,
    List<Period> episodes,
    List<Span> spans,
    List<Census> censuses,
    List<Request> requests,
    List<Append> appends,
    List<Holders> holders,
    List<Status> statuses,
    Writes writes) {

  /**
   * An episode as it happened.
   *
   * @param healed when its last fault or operation ended
   * @param end when the cluster had recovered, or the campaign stopped waiting for that
   */
  public record Period(long begin, long healed, long end) {
    static Period parse(String[] words) {
      return new Period(Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
    }

    public String line() {
      return begin + " " + healed + " " + end;
    }
  }

  /**
   * The processes on the machines, as their kernels list them.
   *
   * @param servers the machines on which a server or witness listens
   * @param agents the machines on which an agent has completed its start
   */
  public record Census(long time, List<Integer> servers, List<Integer> agents, List<Replica> replicas) {
    static Census parse(String[] words) {
      var rest = Arrays.stream(words).skip(1).toList();
      return new Census(Long.parseLong(words[0]),
          rest.stream().filter(word -> word.matches("\\d")).map(Integer::valueOf).toList(),
          rest.stream().filter(word -> word.matches("a\\d")).map(word -> Integer.valueOf(word.substring(1))).toList(),
          rest.stream().filter(word -> word.contains(":")).map(word -> word.split(":", -1))
              .map(parts -> new Replica(App.ofKeyword(parts[0]), Integer.parseInt(parts[1]), parts[2])).toList());
    }

    public String line() {
      var line = new StringBuilder().append(time);
      servers.forEach(server -> line.append(' ').append(server));
      agents.forEach(agent -> line.append(" a").append(agent));
      replicas.forEach(it -> line.append(" %s:%d:%s".formatted(it.app.keyword(), it.machine, it.process)));
      return line.toString();
    }
  }

  /** A process of an application that serves, and has not been asked to stop. */
  public record Replica(App app, int machine, String process) {}

  /**
   * A request, which fails after a second without a response.
   *
   * @param time when it was sent
   * @param detail the node that responded, or the error
   */
  public record Request(long time, RequestStream stream, boolean ok, String detail) {
    static Request parse(String[] words) {
      int client = words[1].equals("outside") ? RequestStream.OUTSIDE : number(words[1]);
      return new Request(Long.parseLong(words[0]), new RequestStream(client, words[2].intern()), words[3].equals("ok"),
          rest(words, 5).intern());
    }
  }

  /** A line that the fenced pod has written to its shared volume. */
  public record Append(long time, int machine, String process) {
    static Append parse(String[] words) {
      return new Append(Long.parseLong(words[0]), number(words[1]), words[2].intern());
    }
  }

  /** The machines that responded to one ARP request from outside. */
  public record Holders(long time, String address, List<Integer> machines) {
    private static final Map<String, App> BALANCED = Map.of("10.0.0.200", App.SPREAD, "10.0.0.201", App.SINGLE);

    /** Returns the application behind the address, or empty for the API's address. */
    public Optional<App> app() {
      return Optional.ofNullable(BALANCED.get(address));
    }

    static Holders parse(String[] words) {
      return new Holders(Long.parseLong(words[0]), words[1],
          Arrays.stream(words).skip(2).map(Integer::valueOf).sorted().toList());
    }
  }

  /** One run of {@code keelson status} that produced a result. */
  public record Status(long begin, long end, int machine, String health, String problems) {
    static Status parse(String[] words) {
      return new Status(Long.parseLong(words[0]), Long.parseLong(words[1]), number(words[2]), words[3], rest(words, 4));
    }

    public String line() {
      return "%d %d m%d %s %s".formatted(begin, end, machine, health, problems);
    }

    public boolean isHealthy() {
      return health.equals("healthy");
    }
  }

  /**
   * The keys that a client has added to a ConfigMap.
   *
   * @param stored the keys in the ConfigMap at the end; empty if it could not be read
   */
  public record Writes(Set<String> acknowledged, Set<String> stored) {}

  public static List<Integer> nodes(boolean witness) {
    return witness ? List.of(1, 2) : List.of(1, 2, 3);
  }

  private static int number(String machine) {
    return Integer.parseInt(machine.substring(1));
  }

  private static String rest(String[] words, int from) {
    return String.join(" ", Arrays.asList(words).subList(from, words.length));
  }
}
