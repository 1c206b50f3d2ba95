/**
 * Warnings about objects that are valid but probably not what their author meant, with kube-apiserver's messages.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.warning.PodWarnings}, {@link
 * dev.keelson.orchestrator.warning.NetworkWarnings} or {@link dev.keelson.orchestrator.warning.AddressWarnings}. No
 * state.
 *
 * <p>Must not know: requests, storage, other objects.
 */
@NullMarked
package dev.keelson.orchestrator.warning;

import org.jspecify.annotations.NullMarked;
