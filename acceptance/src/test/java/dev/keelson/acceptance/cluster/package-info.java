/**
 * Runs real server processes on loopback for the black-box tests.
 *
 * <p>Start at {@link dev.keelson.acceptance.cluster.Cluster}. Each cluster owns its processes and its directory under
 * the system's temporary directory; {@code close} removes both, as does the end of the test JVM.
 *
 * <p>Knows: processes, ports, flags, the line that a server prints when it is ready. Must not know: which server it
 * runs ({@link dev.keelson.acceptance.cluster.Program} is a parameter), or how the server works.
 */
@NullMarked
package dev.keelson.acceptance.cluster;

import org.jspecify.annotations.NullMarked;
