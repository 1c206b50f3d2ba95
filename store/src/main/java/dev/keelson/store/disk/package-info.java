/**
 * Files and directories: forced to disk, readable by nobody else, and the store's own, of which one state is live.
 *
 * <p>Enter at {@link dev.keelson.store.disk.StoreDirectory}.
 *
 * <p>Must not know: what is in the files.
 */
@NullMarked
package dev.keelson.store.disk;

import org.jspecify.annotations.NullMarked;
