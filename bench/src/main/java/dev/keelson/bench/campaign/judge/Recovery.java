package dev.keelson.bench.campaign.judge;

import dev.keelson.bench.campaign.record.App;
import dev.keelson.bench.campaign.record.Records.Census;
import dev.keelson.bench.campaign.record.Records.Request;
import dev.keelson.bench.campaign.record.RequestStream;
import java.util.ArrayList;
import java.util.List;

/** Decides from replicas and requests whether the cluster has recovered. */
public final class Recovery {
  /** The requests of the last second may still be in flight. */
  private static final long IN_FLIGHT = 1_500;
  private static final long STABLE_MILLIS = 4_000;

  private Recovery() {}

  /** Returns the problems that remain at the time of the census. */
  public static List<String> openProblems(List<Integer> nodes, Census census, List<Request> requests) {
    var found = new ArrayList<String>();
    for (var app : App.values()) {
      long count = census.replicas().stream().filter(replica -> replica.app() == app).count();
      if (count != app.replicas) {
        found.add("%s has %d of %d replicas".formatted(app.keyword(), count, app.replicas));
      }
    }
    long to = census.time() - IN_FLIGHT;
    var recent = requests.stream().filter(request -> to - STABLE_MILLIS <= request.time() && request.time() <= to)
        .toList();
    for (var stream : RequestStream.all(nodes)) {
      var own = recent.stream().filter(request -> request.stream().equals(stream)).toList();
      if (own.isEmpty() || !own.stream().allMatch(Request::ok)) {
        found.add(stream + (own.isEmpty() ? " sends nothing" : " fails"));
      }
    }
    return found;
  }
}
