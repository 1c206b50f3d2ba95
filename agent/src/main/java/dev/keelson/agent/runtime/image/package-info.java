/**
 * Pulls the images of containers, with the credentials that their pod names.
 *
 * <p>Start at {@link dev.keelson.agent.runtime.image.ImagePuller}. It blocks, and each container's pull has its own
 * virtual thread.
 *
 * <p>Must not know: containers, and when an image is pulled again after a failure.
 */
@NullMarked
package dev.keelson.agent.runtime.image;

import org.jspecify.annotations.NullMarked;
