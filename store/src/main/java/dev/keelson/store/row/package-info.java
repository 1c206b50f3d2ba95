/**
 * Defines the keys and encodings of the state's rows. The v2 tree and the versions of keys are encoded in their own
 * packages.
 *
 * <p>Start at {@link dev.keelson.store.row.RowKey}, the table of all kinds. Nothing here has state, so any thread may
 * use it.
 *
 * <p>Must not know: RocksDB, who reads or writes rows, what a revision can see.
 */
@NullMarked
package dev.keelson.store.row;

import org.jspecify.annotations.NullMarked;
