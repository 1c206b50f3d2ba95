/**
 * Transcripts: commands and their answers as text, and those of the real {@code etcdctl}.
 *
 * <p>{@link dev.keelson.acceptance.transcript.Transcript} is the language, for other packages too. {@code TranscriptIT}
 * plays the files under {@code transcripts/}, which {@code -Drewrite=true} records from a real etcd 3.4. Ids, times
 * and sizes are masked by {@link dev.keelson.acceptance.transcript.Mask}. Revisions are relative to the start of the
 * file, so that one cluster can run all of them.
 *
 * <p>Must not know: what an output means.
 */
@NullMarked
package dev.keelson.acceptance.transcript;

import org.jspecify.annotations.NullMarked;
