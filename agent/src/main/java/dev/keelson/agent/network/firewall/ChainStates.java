package dev.keelson.agent.network.firewall;

import dev.keelson.agent.linux.Netfilter;
import dev.keelson.agent.linux.tool.Tools;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that chains were changed, without starting a program. A state is an opaque text that differs after a change,
 * or empty if there is no such chain. Only the worker of a {@link RuleSync} uses an instance.
 */
public final class ChainStates {
  private static final Logger LOG = LoggerFactory.getLogger(ChainStates.class);
  /** The state while the kernel cannot be queried. It never differs, so only the periodic rewrite repairs rules. */
  private static final Optional<String> UNKNOWN = Optional.of("unknown");

  private final Tools tools;
  private final Map<Chain, Optional<String>> cache = new HashMap<>();
  private @Nullable Netfilter netfilter;
  private String generation = "";
  private Consumer<String> log = LOG::warn;

  /** The name of a chain, with the family as nftables writes it. */
  public record Chain(String family, String table, String name) {}

  public ChainStates(Tools tools) {
    this.tools = tools;
  }

  /** Returns the state of a chain of nftables or iptables-nft. */
  public Optional<String> of(Chain chain) {
    try {
      if (netfilter == null) {
        netfilter = tools.runInNamespace(Netfilter::open);
      }
      var now = netfilter.generation();
      if (!now.equals(generation)) {
        cache.clear();
        generation = now;
      }
      if (!cache.containsKey(chain)) {
        cache.put(chain, netfilter.chainFingerprint(chain.family(), chain.table(), chain.name()));
      }
      return cache.getOrDefault(chain, UNKNOWN);
    } catch (IOException failed) {
      return unknown(failed);
    }
  }

  /** Returns the state of a whole table of iptables-legacy. */
  public Optional<String> ofLegacy(Family family, String table) {
    try {
      return tools.runInNamespace(() -> Netfilter.legacyTableFingerprint(family == Family.IPV6, table));
    } catch (IOException failed) {
      return unknown(failed);
    }
  }

  private Optional<String> unknown(IOException failed) {
    log.accept("Failed to watch the firewall; deleted rules are restored late: " + failed.getMessage());
    log = LOG::debug;
    return UNKNOWN;
  }
}
