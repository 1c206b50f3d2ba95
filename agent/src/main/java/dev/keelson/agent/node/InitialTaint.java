package dev.keelson.agent.node;

import dev.keelson.orchestrator.types.core.v1.Taint;

/** A taint that a node is registered with. The value may be empty. */
public record InitialTaint(String key, String value, String effect) {
  static InitialTaint of(Taint taint) {
    return new InitialTaint(taint.key(), taint.value(), taint.effectText());
  }

  public Taint toTaint() {
    return Taint.empty().setKey(key).setValue(value).setEffectText(effect).omitEmpty();
  }

  @Override
  public String toString() {
    return key + (value.isEmpty() ? "" : "=" + value) + ":" + effect;
  }
}
