package dev.keelson.serving.http.client;

/** How strictly the head of a response is parsed. */
public enum Strictness {
  /** For responses that are forwarded: at most 200 headers, all valid, and a status from 100 to 599. */
  STRICT,

  /** For responses that are only evaluated: at most 64 KiB in total, and invalid header lines are skipped. */
  LENIENT
}
