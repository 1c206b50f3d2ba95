/**
 * Manages the store's directory, keeps its files private, and copies them.
 *
 * <p>Start at {@link dev.keelson.store.disk.StoreDirectory}. Everything runs on the caller's thread.
 *
 * <p>Must not know: what is in the files.
 */
@NullMarked
package dev.keelson.store.disk;

import org.jspecify.annotations.NullMarked;
