package dev.keelson.setup.config;

import dev.keelson.agent.program.AgentCommand;
import dev.keelson.orchestrator.program.ServerCommand;
import dev.keelson.setup.machine.Unit;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine;

/** A program that reads the configuration file. */
public enum Program {
  SERVER,
  AGENT;

  /** The name of its command, and of its section in the file. */
  public String command() {
    return name().toLowerCase(Locale.ROOT);
  }

  public Unit unit() {
    return this == SERVER ? Unit.SERVER : Unit.AGENT;
  }

  static Optional<Program> named(String command) {
    return Arrays.stream(values()).filter(program -> program.command().equals(command)).findFirst();
  }

  /** A parser of its flags, on a command that is never run. */
  CommandLine parser() {
    return new CommandLine(this == SERVER ? new ServerCommand() : new AgentCommand());
  }
}
