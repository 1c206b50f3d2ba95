/**
 * kube-apiserver's {@code --audit-*} flags.
 *
 * <p>Start at {@link dev.keelson.orchestrator.program.audit.AuditFlags}. The main thread reads the flags at startup.
 *
 * <p>Must not know: the other flags, the store.
 */
@NullMarked
package dev.keelson.orchestrator.program.audit;

import org.jspecify.annotations.NullMarked;
