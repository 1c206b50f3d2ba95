/**
 * The web console's files, and the rules that keep a browser session safe: security headers, the cookie and the check
 * of a request's origin.
 *
 * <p>Start at {@link dev.keelson.console.ConsoleFiles}, {@link dev.keelson.console.ConsoleCookie} and
 * {@link dev.keelson.console.CsrfCheck}. They run on the threads of requests, and are thread-safe.
 *
 * <p>Must not know: Kubernetes, etcd, users, where sessions are stored.
 */
@NullMarked
package dev.keelson.console;

import org.jspecify.annotations.NullMarked;
