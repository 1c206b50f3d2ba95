/** Services get addresses, keep them, and give them back. */
@NullMarked
package dev.keelson.orchestrator.controller.balancer;

import org.jspecify.annotations.NullMarked;
