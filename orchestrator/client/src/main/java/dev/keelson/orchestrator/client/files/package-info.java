/**
 * The client side of shared files: images and packages that every server keeps on its disk, outside the store.
 *
 * <p>{@link dev.keelson.orchestrator.client.files.FileClient} transfers them, and
 * {@link dev.keelson.orchestrator.client.files.FileCatalog} names those that are kept. Calls block.
 *
 * <p>Must not know: the content of a file.
 */
@NullMarked
package dev.keelson.orchestrator.client.files;

import org.jspecify.annotations.NullMarked;
