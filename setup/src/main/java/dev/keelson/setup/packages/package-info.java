/**
 * Reads and checks Keelson's packages without running or unpacking them.
 *
 * <p>Enter at {@link dev.keelson.setup.packages.PackageFile}. No state.
 *
 * <p>Must not know: clusters, or what is installed.
 */
@NullMarked
package dev.keelson.setup.packages;

import org.jspecify.annotations.NullMarked;
