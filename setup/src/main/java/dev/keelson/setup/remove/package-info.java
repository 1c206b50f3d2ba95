/**
 * {@code keelson remove}: takes a machine out of its cluster, through the API.
 *
 * <p>Start at {@link dev.keelson.setup.remove.Removal}. Everything runs on the command's thread. Must not know: the
 * files and processes of the machine.
 */
@NullMarked
package dev.keelson.setup.remove;

import org.jspecify.annotations.NullMarked;
