package dev.keelson.acceptance.agents;

/** Loads one page in Chromium, for pages that need no clicks. */
final class BrowserPage {
  private BrowserPage() {}

  /** The text of the page after its scripts have run, with a space for each run of tags. */
  static String text(ThreeNodes nodes, String url) {
    return nodes.succeeds("""
        profile=$(mktemp -d) && trap 'rm -rf $profile' EXIT
        chromium --headless --no-sandbox --disable-gpu --no-first-run --no-proxy-server --disable-sync \\
          --disable-background-networking --disable-component-update --user-data-dir=$profile \\
          --host-resolver-rules="MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE $KEELSON_NETWORK.*" \\
          --virtual-time-budget=5000 --dump-dom '%s'""".formatted(url)).replaceAll("(<[^>]*>)+", " ");
  }
}
