/**
 * The admission plugins of kube-apiserver, with the same names and order.
 *
 * <p>Start at {@link dev.keelson.orchestrator.admission.plugin.Plugins}. A plugin is a small class without state that
 * runs on the request's thread. It reads other objects through {@link dev.keelson.orchestrator.admission.Lookup}, and
 * changes or rejects the object under review. Larger plugins have their own packages beside this one.
 *
 * <p>Must not know: HTTP, how objects are stored.
 */
@NullMarked
package dev.keelson.orchestrator.admission.plugin;

import org.jspecify.annotations.NullMarked;
