package dev.keelson.acceptance.machine;

/** One direction between two machines: what the speaker sends does not reach the listener. Ordinals from 0. */
public record Link(int listener, int speaker) {}
