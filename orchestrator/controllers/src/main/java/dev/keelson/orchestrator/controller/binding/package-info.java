/**
 * Binds claims to volumes, and handles volumes whose claim was deleted (kubernetes' persistentvolume-binder).
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.binding.BinderController}. A binding is written in four steps,
 * two on each object, and each reconciliation executes the missing ones. So the objects are the only state, and any of
 * the controller's workers can continue.
 *
 * <p>Must not know: how volumes are created. Provisioners do that when an annotation of the claim requests it.
 */
@NullMarked
package dev.keelson.orchestrator.controller.binding;

import org.jspecify.annotations.NullMarked;
