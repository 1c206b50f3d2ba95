package dev.keelson.agent.linux;

import java.io.Closeable;
import java.nio.file.Path;

/** An open file or directory. It remains the same one until it is closed, even if its path is changed. */
public interface OpenHandle extends Closeable {
  /** Returns a path that refers to the open file. */
  Path path();
}
