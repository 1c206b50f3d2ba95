/**
 * The Kubernetes requests of a training run for the AOT caches (lib/train.sh), so that the machine needs no curl.
 *
 * <p>No shared state. Must not know: anything else of Keelson.
 */
@NullMarked
package dev.keelson.dist.training;

import org.jspecify.annotations.NullMarked;
