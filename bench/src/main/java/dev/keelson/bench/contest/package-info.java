/**
 * The parts of the comparison that measure the store and etcdctl.
 *
 * <p>Enter at {@link dev.keelson.bench.contest.Contest}, which all parts share. Each part owns its clusters and its
 * figures, and prints its tables when it ends.
 *
 * <p>Must not know: the Kubernetes API.
 */
@NullMarked
package dev.keelson.bench.contest;

import org.jspecify.annotations.NullMarked;
