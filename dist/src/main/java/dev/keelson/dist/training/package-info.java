/**
 * Parts of a training run for the AOT caches (lib/train.sh): its Kubernetes requests, so that the machine needs no
 * curl, and the loading of classes that it does not run.
 *
 * <p>No shared state. Must not know: anything else of Keelson.
 */
@NullMarked
package dev.keelson.dist.training;

import org.jspecify.annotations.NullMarked;
