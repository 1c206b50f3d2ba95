/**
 * Validates custom resources against the schema of their CRD, with the messages of Kubernetes' OpenAPI library. Also
 * validates these schemas themselves.
 *
 * <p>Start at {@link dev.keelson.orchestrator.custom.validation.ObjectCheck} or
 * {@link dev.keelson.orchestrator.custom.validation.CrdVersionCheck}. Any thread may validate: only compiled
 * expressions and patterns are kept, in concurrent maps.
 *
 * <p>Must not know: how a CRD is served, HTTP, storage.
 */
@NullMarked
package dev.keelson.orchestrator.custom.validation;

import org.jspecify.annotations.NullMarked;
