/**
 * Parts of a training run for the AOT caches (lib/train.sh): its requests to the store and the Kubernetes API, and the
 * loading of classes that it does not run.
 *
 * <p>No shared state. Must not know: how the servers work.
 */
@NullMarked
package dev.keelson.dist.training;

import org.jspecify.annotations.NullMarked;
