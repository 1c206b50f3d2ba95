package dev.keelson.orchestrator.admission.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.audit.AuditLevel;

/**
 * One call of a webhook, as Kubernetes' audit annotations describe it.
 *
 * @param round 1 for a reinvocation, otherwise 0
 */
record WebhookCall(Webhook webhook, int round, int index) {
  /** Records that the call failed and was ignored, because its failure policy is Ignore. */
  void auditFailedOpen(String phase) {
    annotate("failed-open." + phase, webhook.name());
  }

  void auditMutation(boolean mutated) {
    if (AuditContext.current().records(AuditLevel.METADATA)) {
      annotate("mutation", names().put("mutated", mutated).toString());
    }
  }

  /** Records the patch. It contains parts of the object, so this needs the audit level Request. */
  void auditPatch(JsonNode patch) {
    if (AuditContext.current().records(AuditLevel.REQUEST) && !patch.isEmpty()) {
      annotate("patch", names().<ObjectNode>set("patch", patch).put("patchType", "JSONPatch").toString());
    }
  }

  private ObjectNode names() {
    return JsonNodeFactory.instance.objectNode()
        .put("configuration", webhook.configuration()).put("webhook", webhook.name());
  }

  private void annotate(String prefix, String value) {
    AuditContext.current().annotate(prefix + ".webhook.admission.k8s.io/round_" + round + "_index_" + index, value);
  }
}
