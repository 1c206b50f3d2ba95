/**
 * Kubernetes' errors: the Status object with its reasons and messages. Also the remedies that explanations suggest.
 *
 * <p>Start at {@link dev.keelson.orchestrator.status.Refusals}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: HTTP beyond the status code, storage, schemas.
 */
@NullMarked
package dev.keelson.orchestrator.status;

import org.jspecify.annotations.NullMarked;
