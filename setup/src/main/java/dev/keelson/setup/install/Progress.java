package dev.keelson.setup.install;

import java.io.PrintWriter;
import java.util.Locale;

/** Prints the steps, each with the time since the command began. */
record Progress(PrintWriter out, Host host) {
  void step(String text) {
    print(String.format(Locale.ROOT, "[%5.1fs] %s", host.elapsed().toMillis() / 1000.0, text));
  }

  void print(String text) {
    out.println(text);
    out.flush();
  }
}
