package dev.keelson.bench.campaign;

import java.io.IOException;

/** A task that may run external commands. */
interface Action {
  Action NO_OP = () -> { };

  void run() throws IOException, InterruptedException;
}
