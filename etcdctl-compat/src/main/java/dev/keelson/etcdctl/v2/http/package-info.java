/**
 * A small HTTP/1.1 client: one request on one connection, with timeouts for connecting, for the headers and for the
 * body.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v2.http.HttpCaller}. Error messages are Go's, because people and scripts know
 * them. The main thread owns everything.
 *
 * <p>Must not know: the content of requests, keys, members.
 */
@NullMarked
package dev.keelson.etcdctl.v2.http;

import org.jspecify.annotations.NullMarked;
