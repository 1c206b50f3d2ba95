package dev.keelson.agent.program.crictl;

import java.io.PrintStream;
import java.time.InstantSource;

/** The output streams of a command, and the clock for ages in tables and for {@code logs --since}. */
public record Terminal(PrintStream out, PrintStream err, InstantSource clock) {}
