/**
 * The client of a KMS v2 plugin, and the envelope in which Kubernetes stores a value with its encrypted key.
 *
 * <p>Start at {@link dev.keelson.orchestrator.storage.kms.KmsPlugin}, which owns the connection. Calls block.
 *
 * <p>Must not know: ciphers, the content of objects.
 */
@NullMarked
package dev.keelson.orchestrator.storage.kms;

import org.jspecify.annotations.NullMarked;
