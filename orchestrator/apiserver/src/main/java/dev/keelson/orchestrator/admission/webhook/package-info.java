/**
 * Admission webhooks: servers of users that can change or reject a write.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.admission.webhook.Webhooks}. A watch replaces them in a concurrent map;
 * requests read them, and note failed calls.
 *
 * <p>Must not know: storage.
 */
@NullMarked
package dev.keelson.orchestrator.admission.webhook;

import org.jspecify.annotations.NullMarked;
