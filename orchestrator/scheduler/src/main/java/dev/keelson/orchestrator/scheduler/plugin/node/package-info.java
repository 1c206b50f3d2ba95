/**
 * Plugins for properties of the node itself: name, labels, taints, cordoning, host ports.
 *
 * <p>Start at the plugin that you need. Plugins are immutable, and run on the caller's thread.
 *
 * <p>Must not know: other nodes.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.plugin.node;

import org.jspecify.annotations.NullMarked;
