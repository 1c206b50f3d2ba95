/**
 * Parts of a training run for the AOT caches (lib/train.sh): its requests to the store and the Kubernetes API, and the
 * loading of classes that it does not run.
 *
 * <p>Each part runs on the main thread; only StoreRequests starts more threads. Must not know: how the servers work.
 */
@NullMarked
package dev.keelson.dist.training;

import org.jspecify.annotations.NullMarked;
