/**
 * Certificate signing requests: approves those of nodes, signs approved ones, and deletes old ones.
 *
 * <p>Start at the controllers. They run on the workers of their control loops, and have no state. Only the signing
 * controller has the CA's key.
 *
 * <p>Must not know: X.509, which is in {@code pki}.
 */
@NullMarked
package dev.keelson.orchestrator.controller.certificate;

import org.jspecify.annotations.NullMarked;
