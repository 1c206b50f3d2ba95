package dev.keelson.agent.network.firewall;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains one nftables table for each IP family. Each change is one {@code nft} transaction. Only the worker of a
 * {@link RuleSync} uses an instance.
 */
public final class Tables {
  private static final Logger LOG = LoggerFactory.getLogger(Tables.class);

  private final Tools tools;
  private final TableWatch watch;
  private final Map<Family, Supplier<RuleSet>> applied = new EnumMap<>(Family.class);

  public Tables(Tools tools) {
    this.tools = tools;
    this.watch = new TableWatch(tools);
  }

  /** Whether there is a table for this family; a node may have no addresses of it. */
  public boolean has(Family family) {
    return applied.containsKey(family);
  }

  /** Writes what has changed since the last time. After a failure everything is written anew. */
  public void apply(RuleSet desired) throws ToolFailure, InterruptedException {
    apply(desired.family(), () -> desired);
  }

  /** Applies rules that are later updated with {@link #change}. The supplier is called again for a full rewrite. */
  public void apply(Family family, Supplier<RuleSet> rules) throws ToolFailure, InterruptedException {
    var desired = rules.get();
    var before = applied.remove(family);
    write(desired, before == null
        ? Transaction.replaceTable(desired, dynamicElements(desired)) : Transaction.between(before.get(), desired));
    applied.put(family, rules);
  }

  /** Writes an incremental change to rules that were applied before. */
  public void change(Family family, String transaction) throws ToolFailure, InterruptedException {
    var rules = Objects.requireNonNull(applied.remove(family), "no rules have been applied successfully yet");
    write(transaction);
    applied.put(family, rules);
  }

  /** Deletes the table of these rules, also one of an earlier run. */
  public void remove(RuleSet rules) throws ToolFailure, InterruptedException {
    applied.remove(rules.family());
    write(Transaction.deleteTable(rules));
    watch.recordWritten(rules.family(), rules.table(), List.of());
  }

  /** Has the kernel check the rules, without applying them. */
  public void check(RuleSet rules) throws ToolFailure, InterruptedException {
    tools.runWithInput(Transaction.replaceTable(rules, Map.of()), "nft", "--check", "-f", "-");
  }

  private Map<String, List<String>> dynamicElements(RuleSet desired) throws InterruptedException {
    if (desired.containers().values().stream().noneMatch(NftSet::filledByPackets)) {
      return Map.of();
    }
    try {
      return DynamicElements.of(tools.readJson("nft", "-j", "list", "table", desired.family().ip(), desired.table()));
    } catch (IOException none) {
      LOG.debug("Found no nftables table from an earlier run: {}", none.getMessage());
      return Map.of();
    }
  }

  /** Rewrites all rules, because other programs may have changed them. */
  public void rewrite() throws ToolFailure, InterruptedException {
    for (var rules : applied.values()) {
      var desired = rules.get();
      write(desired, Transaction.rewriteTable(desired));
    }
  }

  /** Whether no other program has deleted, emptied or replaced a table. Starts no program. */
  public boolean isIntact() {
    return watch.isIntact();
  }

  private void write(RuleSet rules, String transaction) throws ToolFailure, InterruptedException {
    if (!transaction.isEmpty()) {
      write(transaction);
      watch.recordWritten(rules.family(), rules.table(), rules.hooks().keySet());
    }
  }

  private void write(String transaction) throws ToolFailure, InterruptedException {
    if (!transaction.isEmpty()) {
      tools.runWithInput(transaction, "nft", "-f", "-");
    }
  }
}
