/**
 * Random requests against the real kube-apiserver and against Keelson: the answers must be equal.
 *
 * <p>Start at {@code ApiDifferentialIT}. An {@code Episode} is the life of one object, and depends only on its seed.
 * A {@code Player} sends it to a server. {@code Masks} hides ids and times; everything else that may differ is in
 * {@code AcceptedDifference}.
 */
@NullMarked
package dev.keelson.acceptance.differential.kube;

import org.jspecify.annotations.NullMarked;
