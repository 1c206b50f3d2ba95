package dev.keelson.orchestrator.admission;

/** The operation of a request. CONNECT stands for exec, attach, port forwarding and proxy requests. */
public enum Operation {
  CREATE,
  UPDATE,
  DELETE,
  CONNECT
}
