/**
 * Imports image archives from directories into the container runtime, so that a node needs no registry.
 *
 * <p>Enter at {@link dev.keelson.agent.runtime.archive.ImageArchives}. One thread does all imports.
 *
 * <p>Must not know: pods, registries, and the content of an archive.
 */
@NullMarked
package dev.keelson.agent.runtime.archive;

import org.jspecify.annotations.NullMarked;
