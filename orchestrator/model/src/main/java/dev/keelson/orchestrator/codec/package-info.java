/**
 * Encodes and decodes objects: JSON, YAML and protobuf.
 *
 * <p>Start at {@link dev.keelson.orchestrator.codec.Codec} to decode, and at
 * {@link dev.keelson.orchestrator.codec.encode.JsonText} or {@link dev.keelson.orchestrator.codec.encode.Protobuf} to
 * encode. A decoded object looks as if Go's types had read and written it: without unknown fields, with canonical
 * quantities and times, empty values present or absent according to Go's {@code omitempty}, and fields in the order of
 * Go's structs. So storing, comparing and sending objects does not depend on their kind.
 *
 * <p>Stateless; runs on the caller's thread. Invalid input always results in a
 * {@link dev.keelson.orchestrator.status.Refusal} with Kubernetes' message; {@code Limits} restricts depth and
 * expansion.
 *
 * <p>Must not know: a kind by name, HTTP, storage.
 */
@NullMarked
package dev.keelson.orchestrator.codec;

import org.jspecify.annotations.NullMarked;
