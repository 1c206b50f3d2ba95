/**
 * Converts the values of command-line flags for picocli. No state.
 *
 * <p>Must not know: any particular command.
 */
@NullMarked
package dev.keelson.serving.flag;

import org.jspecify.annotations.NullMarked;
