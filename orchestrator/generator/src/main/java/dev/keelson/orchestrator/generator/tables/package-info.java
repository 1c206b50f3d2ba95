/**
 * Generates the schema tables from the Go types of a Kubernetes release, for {@code ./dev schema}.
 *
 * <p>Upstream generates its OpenAPI and {@code .proto} files from the same types, but those files lack what the codecs
 * need: which fields are pointers, which are omitted when empty, and the type names that decoding errors print.
 *
 * <p>Start at {@link dev.keelson.orchestrator.generator.tables.GenerateTables}. Everything runs on the main thread.
 *
 * <p>Must not know: the network, the classes of the model.
 */
@NullMarked
package dev.keelson.orchestrator.generator.tables;

import org.jspecify.annotations.NullMarked;
