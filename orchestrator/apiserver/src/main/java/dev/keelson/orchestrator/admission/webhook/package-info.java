/**
 * Admission webhooks: external servers that can change or reject a write.
 *
 * <p>Start at {@link dev.keelson.orchestrator.admission.webhook.Webhooks}. A watch keeps the webhooks in a concurrent
 * map. Request threads call them and record failed calls.
 *
 * <p>Must not know: storage.
 */
@NullMarked
package dev.keelson.orchestrator.admission.webhook;

import org.jspecify.annotations.NullMarked;
