/**
 * Attaches CSI volumes to the nodes of their pods, and detaches them, by creating and deleting VolumeAttachments.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.attach.AttachDetachController}. The objects are the state. In
 * addition, the worker that has a node's key owns that node's timers and the record of its events.
 *
 * <p>Must not know: how a driver attaches, and how a node mounts.
 */
@NullMarked
package dev.keelson.orchestrator.controller.attach;

import org.jspecify.annotations.NullMarked;
