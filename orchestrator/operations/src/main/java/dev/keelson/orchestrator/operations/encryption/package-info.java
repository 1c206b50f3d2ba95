/**
 * Encryption at rest in the programs: its flags, the checks at the start, and the rotation of a cluster's key.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.encryption.ServerEncryption}. The steps of a rotation run on
 * request threads. Its state is the cluster's key file, so any server can continue it.
 *
 * <p>Must not know: ciphers, the content of objects.
 */
@NullMarked
package dev.keelson.orchestrator.operations.encryption;

import org.jspecify.annotations.NullMarked;
