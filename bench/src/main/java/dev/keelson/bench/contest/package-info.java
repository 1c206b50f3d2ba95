/**
 * The parts of the comparison that measure the store and etcdctl.
 *
 * <p>Start at {@link dev.keelson.bench.contest.Contest}, which all parts share. Each part runs on the main thread, owns
 * its clusters and results, and prints its tables when it ends.
 *
 * <p>Must not know: the Kubernetes API.
 */
@NullMarked
package dev.keelson.bench.contest;

import org.jspecify.annotations.NullMarked;
