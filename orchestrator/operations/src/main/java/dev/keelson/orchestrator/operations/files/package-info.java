/**
 * Keeps a server's copies of the shared files, and serves them to nodes and other servers.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.files.FileRoutes}. Request threads read and write chunks; one
 * worker fetches, verifies and deletes files.
 *
 * <p>Must not know: the content of a file, and what it is used for.
 */
@NullMarked
package dev.keelson.orchestrator.operations.files;

import org.jspecify.annotations.NullMarked;
