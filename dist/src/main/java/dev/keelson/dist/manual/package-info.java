/**
 * Generates the man pages and shell completions of the packages from the picocli model, the third-party notices and the
 * list of components. Runs when the packages are built.
 *
 * <p>Each program runs on its main thread. Must not know: what any command does.
 */
@NullMarked
package dev.keelson.dist.manual;

import org.jspecify.annotations.NullMarked;
