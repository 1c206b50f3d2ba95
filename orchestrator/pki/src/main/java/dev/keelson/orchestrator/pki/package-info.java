/**
 * Keys and certificates of a cluster: generates them at the first start, reads those of an operator, renews them, signs
 * requests, and writes kubeconfig files.
 *
 * <p>Start at {@link dev.keelson.orchestrator.pki.PkiDirectory} (generate or read) and
 * {@link dev.keelson.orchestrator.pki.Issuer} (sign). The code runs on the caller's thread. The state is in files, and
 * a lock on the directory lets several servers start at the same time.
 *
 * <p>Must not know: what a certificate's owner may do, HTTP, storage. No other package of the API uses BouncyCastle,
 * and it is only loaded when something has to be signed.
 */
@NullMarked
package dev.keelson.orchestrator.pki;

import org.jspecify.annotations.NullMarked;
