/**
 * Encryption at rest: Kubernetes' EncryptionConfiguration, its providers, and its format of stored values.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.encryption.Encryption}, which owns the configuration in use. Each KMS
 * provider has a worker that checks its plugin.
 *
 * <p>Must not know: HTTP, other servers, where the keys of a cluster come from.
 */
@NullMarked
package dev.keelson.orchestrator.encryption;

import org.jspecify.annotations.NullMarked;
