/**
 * The types and fields of Kubernetes' objects, from the table {@code kube-schema.tsv}.
 *
 * <p>Start at {@link dev.keelson.orchestrator.schema.Schema}. Shapes are immutable once read, so any thread may use
 * them. Everything that processes objects (decoding, defaults, patches, OpenAPI) walks through an object and its
 * {@link dev.keelson.orchestrator.schema.StructShape} together.
 *
 * <p>Must not know: a kind by name, HTTP, storage.
 */
@NullMarked
package dev.keelson.orchestrator.schema;

import org.jspecify.annotations.NullMarked;
