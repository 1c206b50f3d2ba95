/**
 * Warnings about objects that are valid but probably not what their author meant, with kube-apiserver's messages.
 *
 * <p>Start at {@link dev.keelson.orchestrator.warning.PodWarnings},
 * {@link dev.keelson.orchestrator.warning.NetworkWarnings} or {@link dev.keelson.orchestrator.warning.AddressWarnings}.
 * They are stateless, and run on the request's thread.
 *
 * <p>Must not know: requests, storage, other objects.
 */
@NullMarked
package dev.keelson.orchestrator.warning;

import org.jspecify.annotations.NullMarked;
