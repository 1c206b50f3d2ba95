package dev.keelson.api.etcd.quota;

/** The size of this member's store on disk and the free space of its file system, as last measured. */
public record Space(long storedBytes, long diskFreeBytes) {}
