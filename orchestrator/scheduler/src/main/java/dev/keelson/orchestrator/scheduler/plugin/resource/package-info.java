/**
 * Plugins for the resources of nodes.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.plugin.resource.NodeResourcesFit}. Plugins are immutable, and
 * run on the caller's thread.
 *
 * <p>Must not know: other criteria for a node.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.plugin.resource;

import org.jspecify.annotations.NullMarked;
