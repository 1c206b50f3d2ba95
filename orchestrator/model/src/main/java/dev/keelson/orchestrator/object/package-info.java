/**
 * What all objects have in common: keys and metadata. Also what several components read from the same objects: the root
 * CA ConfigMap, default classes, ServiceCIDRs, and the network settings and agent of a node.
 *
 * <p>Start at {@link dev.keelson.orchestrator.object.Metadata}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: where objects are stored.
 */
@NullMarked
package dev.keelson.orchestrator.object;

import org.jspecify.annotations.NullMarked;
