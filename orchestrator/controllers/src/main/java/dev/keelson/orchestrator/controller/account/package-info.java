/**
 * Creates the service accounts, CA certificates and token secrets of namespaces.
 *
 * <p>Start at the controllers. They run on the workers of their control loops, and keep no state.
 *
 * <p>Must not know: how tokens are verified.
 */
@NullMarked
package dev.keelson.orchestrator.controller.account;

import org.jspecify.annotations.NullMarked;
