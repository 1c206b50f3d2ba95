/**
 * System calls that an agent needs and Java does not offer: mounts, and work in directories that containers can change.
 *
 * <p>Start at {@link dev.keelson.agent.linux.Linux}; {@link dev.keelson.agent.linux.NativeLinux} uses the C
 * library. All code runs on the caller's thread, except work in another network namespace. Directories that containers
 * can change are walked by {@link dev.keelson.agent.linux.FileTree} and deleted by
 * {@link dev.keelson.agent.linux.Removal}, through open descriptors and with names as bytes. Java's own {@code Files}
 * is for paths that only the agent controls.
 *
 * <p>Must not know: pods.
 */
@NullMarked
package dev.keelson.agent.linux;

import org.jspecify.annotations.NullMarked;
