/**
 * The framework for controllers: their interface, the watches that trigger them, and the workers that run them.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.controller.Controller}. A loop owns the queue of keys; controllers need
 * no state, since they can read everything again. Each package below this one has the controllers of related kinds.
 *
 * <p>Must not know: the store, how the API server works.
 */
@NullMarked
package dev.keelson.orchestrator.controller;

import org.jspecify.annotations.NullMarked;
