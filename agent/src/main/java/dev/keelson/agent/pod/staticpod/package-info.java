/**
 * Static pods, which a node runs from files, with or without an API server.
 *
 * <p>Start at {@link dev.keelson.agent.pod.staticpod.StaticPods}, which reads the
 * {@link dev.keelson.agent.pod.staticpod.ManifestDirectory} and decides what to run.
 * {@link dev.keelson.agent.pod.staticpod.MirrorPods} keeps a copy of each pod in the API, where users can see it. The
 * worker "static-pods" owns the set of running pods, and the worker "mirror-pods" writes the copies.
 *
 * <p>Must not know: how pods are run. Static pods are passed on as if they came from the API.
 */
@NullMarked
package dev.keelson.agent.pod.staticpod;

import org.jspecify.annotations.NullMarked;
