/**
 * Utilities for every module. {@link dev.keelson.base.UserError} and {@link dev.keelson.base.Causes} describe failures
 * to users, and {@link dev.keelson.base.TextFile} reads the files that users write. The classes that are named after Go
 * behave as Go does, because users of etcd and Kubernetes see its formats, and their scripts parse them.
 *
 * <p>The classes share no state, and run on the caller's thread. Must not know: anything else of Keelson.
 */
@NullMarked
package dev.keelson.base;

import org.jspecify.annotations.NullMarked;
