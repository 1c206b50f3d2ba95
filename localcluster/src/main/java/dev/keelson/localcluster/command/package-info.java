/**
 * The commands {@code up}, {@code down}, {@code ssh} and {@code ip}. The command's thread owns all state.
 *
 * <p>Must not know: which programs and files a step needs.
 */
@NullMarked
package dev.keelson.localcluster.command;

import org.jspecify.annotations.NullMarked;
