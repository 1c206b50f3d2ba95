/**
 * {@code keelson lab}, a shell for tutorials on the local cluster, and the {@code minikube} command of that shell. The
 * shell's state is in its environment and in the cluster's directory. Start at
 * {@link dev.keelson.localcluster.lab.LabCommand}. Everything runs on the command's thread.
 *
 * <p>Must not know: how nodes are started, or how kubectl's command lines are translated.
 */
@NullMarked
package dev.keelson.localcluster.lab;

import org.jspecify.annotations.NullMarked;
