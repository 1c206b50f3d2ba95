/**
 * The plugin PodSecurity: enforces the Pod Security Standards according to the labels of each namespace.
 *
 * <p>Start at {@link dev.keelson.orchestrator.admission.podsecurity.PodSecurity}. The classes are stateless and run on
 * the request's thread. The rules are those of the standards at v1.36
 * (kubernetes.io/docs/concepts/security/pod-security-standards). Each check knows the version that introduced it,
 * because namespaces may select the rules of an older one.
 *
 * <p>Must not know: HTTP, how objects are stored.
 */
@NullMarked
package dev.keelson.orchestrator.admission.podsecurity;

import org.jspecify.annotations.NullMarked;
