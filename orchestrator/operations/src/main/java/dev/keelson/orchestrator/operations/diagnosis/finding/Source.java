package dev.keelson.orchestrator.operations.diagnosis.finding;

import dev.keelson.orchestrator.admission.webhook.FailedCalls.Outage;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.List;
import java.util.Optional;

/** All objects of the cluster, and one user's permissions. An empty namespace means all, or cluster scope. */
public interface Source {
  boolean allows(ReadRequest attempt);

  boolean isNamespaced(ObjectType<?> type);

  List<Entry> entries(ObjectType<?> type, String namespace);

  Optional<Entry> entry(ObjectType<?> type, String namespace, String name);

  /** Empty unless this server's last call of the webhook has failed. */
  Optional<Outage> outage(Ref configuration, String webhook);

  /** A get or, if the name is empty, a list. */
  record ReadRequest(ObjectType<?> type, String namespace, String name) {}
}
