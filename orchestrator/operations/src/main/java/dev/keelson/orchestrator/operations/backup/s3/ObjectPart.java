package dev.keelson.orchestrator.operations.backup.s3;

/**
 * A range of an object.
 *
 * @param objectBytes the size of the whole object
 */
@SuppressWarnings("ArrayRecordComponent") // megabytes, which are never compared
public record ObjectPart(byte[] bytes, long objectBytes) {}
