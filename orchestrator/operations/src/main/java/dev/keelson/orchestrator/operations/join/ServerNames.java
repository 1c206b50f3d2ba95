package dev.keelson.orchestrator.operations.join;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.base.Causes;
import dev.keelson.base.HostName;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.join.ReservedNames;
import dev.keelson.orchestrator.operations.shared.StoredRecord;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.local.StoreMembers;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the names of each server in the store, and serves those of all as {@link ReservedNames}. Thread-safe. */
final class ServerNames {
  private static final Logger LOG = LoggerFactory.getLogger(ServerNames.class);

  private final StoredRecord<Recorded> record;
  private final StoreMembers members;
  private final Entry own;

  /** @param machine the server's host name, which its agent takes by default */
  record Entry(String machine, List<String> hosts, List<String> addresses) {}

  record Recorded(Map<String, Entry> byMemberId) {}

  /** @param certificate the one that this server presents */
  ServerNames(ObjectStore store, StoreMembers members, X509Certificate certificate) throws IOException {
    var names = Certificates.names(certificate);
    this.record = new StoredRecord<>(store, "server-names", Recorded.class);
    this.members = members;
    this.own = new Entry(HostName.read().toLowerCase(Locale.ROOT), List.copyOf(names.hosts()),
        names.addresses().stream().map(IpSyntax::text).toList());
  }

  /** Records this server's names in the background, because a full store must not prevent a start. */
  AutoCloseable start() {
    return Workers.SYSTEM.named("server-names").backoff(StoredRecord.BACKOFF)
        .onFailure(failed -> LOG.warn("Failed to record this server's names; will retry: {}", Causes.of(failed)))
        .start(() -> {
          var _ = record.update(stored -> new Recorded(current(stored, members.list())));
          return Next.done();
        })::cancel;
  }

  ReservedNames reserved(String serverToken) {
    var all = members.list();
    var entries = current(record.read(), all).values();
    var servers = Stream.concat(all.stream().map(LocalMember::name), entries.stream().map(Entry::machine));
    return new ReservedNames(servers.distinct().toList(),
        entries.stream().flatMap(entry -> entry.hosts().stream()).distinct().toList(),
        entries.stream().flatMap(entry -> entry.addresses().stream()).distinct().toList(), serverToken);
  }

  /** Drops the entries of former members, and adds this server's. */
  private Map<String, Entry> current(Optional<Recorded> stored, List<LocalMember> all) {
    var entries = new TreeMap<>(stored.map(Recorded::byMemberId).orElse(Map.of()));
    entries.keySet().retainAll(all.stream().map(member -> Long.toHexString(member.id())).toList());
    entries.put(Long.toHexString(members.local().selfId()), own);
    return entries;
  }
}
