/**
 * The coding rules as tests: text, length of code, and which package may depend on which.
 *
 * <p>Start at {@link dev.keelson.tidy.TidyTest} for text, and at {@link dev.keelson.tidy.ArchitectureTest} for
 * dependencies. Both only read. Must not know: what the product does.
 */
@NullMarked
package dev.keelson.tidy;

import org.jspecify.annotations.NullMarked;
