package dev.keelson.bench.measure;

import java.io.IOException;

/** A load that is ready to run. */
public interface Work {
  /** Returns the number of its operations. */
  long run() throws IOException, InterruptedException;
}
