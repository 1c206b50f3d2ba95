/**
 * The interface to the store of all objects, with etcd's data model.
 *
 * <p>Start at {@link dev.keelson.orchestrator.storage.ObjectStore}. Its callers block, on virtual threads. Subpackages
 * implement it, over gRPC and in-process.
 *
 * <p>Must not know: the content of objects, HTTP.
 */
@NullMarked
package dev.keelson.orchestrator.storage;

import org.jspecify.annotations.NullMarked;
