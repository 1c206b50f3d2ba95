/**
 * Encryption at rest: Kubernetes' EncryptionConfiguration, its providers, and its format of stored values.
 *
 * <p>Start at {@link dev.keelson.orchestrator.encryption.Encryption}, which owns the configuration in use. Values are
 * encrypted and decrypted on the thread that accesses the store. Each KMS provider has a worker that checks its plugin,
 * and the worker "encryption-config" reloads the file.
 *
 * <p>Must not know: HTTP, other servers, where the keys of a cluster come from.
 */
@NullMarked
package dev.keelson.orchestrator.encryption;

import org.jspecify.annotations.NullMarked;
