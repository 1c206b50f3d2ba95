/**
 * Selects the writes that a webhook or policy applies to: rules, selectors and conditions.
 *
 * <p>Start at {@link dev.keelson.orchestrator.admission.match.MatchScope}. Everything is immutable and runs on the
 * request's thread.
 *
 * <p>Must not know: what webhooks and policies do with a write.
 */
@NullMarked
package dev.keelson.orchestrator.admission.match;

import org.jspecify.annotations.NullMarked;
