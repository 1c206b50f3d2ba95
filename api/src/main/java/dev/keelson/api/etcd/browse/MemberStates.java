package dev.keelson.api.etcd.browse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.api.etcd.local.LocalMembers;
import dev.keelson.api.etcd.local.MemberReports;
import dev.keelson.base.Causes;
import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Collects the report of each member. Works without a leader. */
record MemberStates(LocalMembers members, MemberReports reports) {
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(2);

  /** The fields that etcd's Status and Alarm calls show to every user. A program may add other fields to a report. */
  private static final List<String> SHOWN = List.of(
      "leader", "term", "revision", "commitIndex", "appliedIndex", "dbSizeBytes", "dbSizeInUseBytes", "quotaBytes",
      "alarms", "witness");
  private static final Executor THREADS = Threads.executor("member state");

  CompletableFuture<ObjectNode> collect() {
    return members.listLocally().thenApplyAsync(all -> {
      var entries = all.stream()
          .map(member -> CompletableFuture.supplyAsync(() -> entry(member), THREADS)).toList();
      var document = Documents.object().put("self", Long.toHexString(members.selfId()));
      document.putArray("members").addAll(entries.stream().map(CompletableFuture::join).toList());
      return document;
    }, THREADS);
  }

  private ObjectNode entry(LocalMember member) {
    var entry = Documents.object().put("id", Long.toHexString(member.id())).put("name", member.name())
        .put("learner", member.learner());
    member.clientUrls().forEach(entry.putArray("clientURLs")::add);
    try {
      var report = member.id() == members.selfId() ? reports.ownReport() : reports.fetchReport(member, REPORT_TIMEOUT);
      entry.set("report", report.retain(SHOWN));
    } catch (IOException unreachable) {
      entry.put("error", Causes.describeConnectionError(unreachable));
    }
    return entry;
  }
}
