/**
 * Imports image archives from directories into the container runtime, so that a node needs no registry.
 *
 * <p>Start at {@link dev.keelson.agent.runtime.archive.ImageArchives}. Its worker "image archives" watches the
 * directory, and a lock lets one import run at a time. {@link dev.keelson.agent.runtime.archive.SharedArchives} adds
 * the archives that were loaded on a server.
 *
 * <p>Must not know: pods, registries, and the content of an archive.
 */
@NullMarked
package dev.keelson.agent.runtime.archive;

import org.jspecify.annotations.NullMarked;
