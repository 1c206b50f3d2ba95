/**
 * kube-apiserver's {@code --audit-*} flags.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.program.audit.AuditFlags}. They are read once, at the start.
 *
 * <p>Must not know: the other flags, the store.
 */
@NullMarked
package dev.keelson.orchestrator.program.audit;

import org.jspecify.annotations.NullMarked;
