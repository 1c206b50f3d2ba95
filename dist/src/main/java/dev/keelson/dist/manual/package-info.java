/**
 * Generates the man pages and shell completions of the packages from the picocli model, and the third-party notices.
 * Runs when the packages are built.
 *
 * <p>No shared state. Must not know: what any command does.
 */
@NullMarked
package dev.keelson.dist.manual;

import org.jspecify.annotations.NullMarked;
