/**
 * Bootstrap tokens, and the ConfigMap signed with them, by which new nodes can trust a cluster.
 *
 * <p>Start at the controllers; they run on the workers of their control loops, and have no state.
 *
 * <p>Must not know: how tokens are verified.
 */
@NullMarked
package dev.keelson.orchestrator.controller.bootstrap;

import org.jspecify.annotations.NullMarked;
