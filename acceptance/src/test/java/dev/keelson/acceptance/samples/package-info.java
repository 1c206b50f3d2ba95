/** The sample images, run as plain processes in namespaces, without a cluster or a container runtime. */
@NullMarked
package dev.keelson.acceptance.samples;

import org.jspecify.annotations.NullMarked;
