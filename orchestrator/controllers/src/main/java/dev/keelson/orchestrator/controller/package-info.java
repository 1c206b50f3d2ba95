/**
 * The framework for controllers: their interface, the watches that trigger them, and the workers that run them.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.Controller}. Each controller has a {@code ControlLoop}, whose
 * workers (five by default, named after the controller) reconcile the queued keys. Listeners run on the informers'
 * threads. Controllers need no state, since they can read everything again. Each package below this one has the
 * controllers of related kinds.
 *
 * <p>Must not know: the store, how the API server works.
 */
@NullMarked
package dev.keelson.orchestrator.controller;

import org.jspecify.annotations.NullMarked;
