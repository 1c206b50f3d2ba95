/**
 * Reads and writes image archives: the OCI layout, and the format of {@code docker save}. Start at
 * {@link dev.keelson.images.archive.ArchiveReader}. The caller's thread does the work; an extra thread feeds zstd or
 * xz.
 *
 * <p>Must not know: registries, nodes and clusters.
 */
@NullMarked
package dev.keelson.images.archive;

import org.jspecify.annotations.NullMarked;
