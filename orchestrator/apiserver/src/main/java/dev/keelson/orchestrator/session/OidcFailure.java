package dev.keelson.orchestrator.session;

import java.util.Locale;

/** Why single sign-on failed. The page has a sentence for each code, so that a link cannot choose the text. */
enum OidcFailure {
  BUSY, UNCONFIGURED, STALE, DENIED, PROVIDER, TOKEN, SESSION;

  String code() {
    return name().toLowerCase(Locale.ROOT);
  }
}
