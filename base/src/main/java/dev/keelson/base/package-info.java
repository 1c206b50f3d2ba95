/**
 * What every module may use. {@link dev.keelson.base.UserError} and {@link dev.keelson.base.Causes} word failures for
 * users, and {@link dev.keelson.base.TextFile} reads the files that they write. The classes that are named after Go
 * behave as Go does, because users of etcd and Kubernetes see its formats, and their scripts parse them.
 *
 * <p>Enter anywhere: no shared state. Must not know: anything else of Keelson.
 */
@NullMarked
package dev.keelson.base;

import org.jspecify.annotations.NullMarked;
