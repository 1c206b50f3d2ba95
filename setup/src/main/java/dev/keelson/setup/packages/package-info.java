/**
 * Reads and checks Keelson's packages without running or unpacking them.
 *
 * <p>Start at {@link dev.keelson.setup.packages.PackageFile}. Everything runs on the caller's thread.
 *
 * <p>Must not know: clusters, or what is installed.
 */
@NullMarked
package dev.keelson.setup.packages;

import org.jspecify.annotations.NullMarked;
