package dev.keelson.orchestrator.audit.policy;

import dev.keelson.orchestrator.audit.AuditLevel;
import java.util.Set;

/** The audit policy's decision about a request. */
public record Recording(AuditLevel level, Set<Stage> omitStages, boolean omitManagedFields) {
  public static final Recording NONE = new Recording(AuditLevel.NONE, Set.of(), false);

  public boolean includes(Stage stage) {
    return level != AuditLevel.NONE && !omitStages.contains(stage);
  }
}
