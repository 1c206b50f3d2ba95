package dev.keelson.agent.program.crictl;

import java.io.PrintStream;
import java.time.InstantSource;

/**
 * Where a command prints.
 *
 * @param clock for the ages in tables, and for {@code logs --since}
 */
public record Terminal(PrintStream out, PrintStream err, InstantSource clock) {}
