package dev.keelson.orchestrator.operations.join;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.api.etcd.local.MemberReports;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.join.RepairPlan.Repair;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.operations.shared.StoredRecord;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.local.StoreMembers;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * The cluster's side of a repair: replaces a damaged member with a learner, following a {@link RepairPlan}. Requests
 * come through the peer port, so they need a member's certificate and no token. A request can be repeated on any
 * server. Thread-safe.
 */
final class RepairAdmission {
  static final String PATH = "/keelson/repair/";
  /** The verb that only asks whether a repair would be allowed. */
  static final String CHECK = "check";
  static final String REPLACE = "replace";

  /** A request has the form VERB/CLUSTER-ID/MEMBER-ID. */
  private static final Pattern REQUEST =
      Pattern.compile("(" + CHECK + "|" + REPLACE + ")/(\\p{XDigit}{1,16})/(\\p{XDigit}{1,16})");
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(3);

  private final StoreMembers members;
  private final MemberReports reports;
  private final StoredRecord<History> history;
  private final int learnersMax;
  private final BiConsumer<String, String> events;
  private final InstantSource clock;
  private final Semaphore oneAtATime = new Semaphore(1);

  record History(List<Repair> repairs) {}

  /** @param events takes the reason and the message of a warning */
  RepairAdmission(RunningMember member, ObjectStore store, int learnersMax, BiConsumer<String, String> events,
      InstantSource clock) {
    this.members = new StoreMembers(member.members());
    this.reports = member.reports();
    this.history = new StoredRecord<>(store, "repairs", History.class);
    this.learnersMax = learnersMax;
    this.events = events;
    this.clock = clock;
  }

  void serve() {
    reports.serve(PATH, request -> new String(Records.encode(handle(request)), UTF_8));
  }

  /** @param request what follows {@link #PATH} */
  RepairResponse handle(String request) {
    var parts = REQUEST.matcher(request);
    if (!parts.matches()) {
      return RepairResponse.refused("the request is malformed: use the same version of keelson on all servers");
    }
    if (Long.parseUnsignedLong(parts.group(2), 16) != members.local().clusterId()) {
      return RepairResponse.later("that server belongs to another cluster");
    }
    long id = Long.parseUnsignedLong(parts.group(3), 16);
    if (!oneAtATime.tryAcquire()) {
      return RepairResponse.later("that server is handling another request for a repair");
    }
    try {
      var known = history.read();
      if (reports.hasAlarm()) { // the repair could not be recorded, so the server would restart for nothing
        return RepairResponse.later("the cluster has an alarm; \"keelson status\" says how to clear it");
      }
      var plan = plan(known);
      var response = plan.decide(id);
      return response.allows() && parts.group(1).equals(REPLACE) ? replace(id, plan, known) : response;
    } catch (Refusal refused) {
      return RepairResponse.later("no healthy majority has confirmed it (" + refused.text() + ")");
    } catch (UserError unreadable) {
      return RepairResponse.refused(String.valueOf(unreadable.getMessage()));
    } finally {
      oneAtATime.release();
    }
  }

  private RepairPlan plan(Optional<History> known) {
    var all = members.list();
    return new RepairPlan(all, all.stream().filter(this::isHealthy).map(LocalMember::id).collect(toSet()),
        known.map(History::repairs).orElse(List.of()), learnersMax, clock.instant());
  }

  private boolean isHealthy(LocalMember member) {
    try {
      return members.isConnected(member.id()) && MemberReports.isHealthy(
          member.id() == members.local().selfId() ? reports.ownReport() : reports.fetchReport(member, REPORT_TIMEOUT));
    } catch (IOException unreachable) {
      return false;
    }
  }

  private RepairResponse replace(long id, RepairPlan plan, Optional<History> known) {
    if (members.isConnected(id)) {
      return RepairResponse.later("its member is still running");
    }
    var repair = plan.repairOf(id).orElseThrow();
    // Only a majority without the stopped member can commit this write. Of concurrent repairs, only one succeeds.
    var next = Optional.of(new History(plan.with(repair)));
    if (history.updateIf(current -> next.filter(_ -> current.equals(known))).isEmpty()) {
      return RepairResponse.later("another repair has just begun");
    }
    if (plan.members().stream().anyMatch(member -> member.id() == id)) {
      members.remove(id);
      events.accept("DamagedMemberRemoved", "Removed member " + Long.toHexString(id) + " of server " + repair.name()
          + ", which has reported damaged data; healthy members: " + String.join(", ", plan.members().stream()
              .filter(member -> plan.healthy().contains(member.id())).map(LocalMember::name).sorted().toList()));
    }
    // A learner that has never started was added by an earlier request, whose response was lost.
    long successor = members.list().stream()
        .filter(member -> member.learner() && member.name().isEmpty() && member.peerUrls().equals(repair.peerUrls()))
        .map(LocalMember::id).findFirst().orElseGet(
            () -> new LearnerAdmission(members, learnersMax, clock).admit(repair.name(), repair.peerUrls(), () -> { }));
    return new RepairResponse(RepairResponse.Verdict.SAFE, "", successor, members.list());
  }
}
