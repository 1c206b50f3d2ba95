package dev.keelson.bench.campaign.record;

import java.util.Locale;

/** The workloads of {@code bench/scripts/campaign.yaml}. */
public enum App {
  SPREAD(3),
  SINGLE(1),
  FENCED(1);

  public final int replicas;

  App(int replicas) {
    this.replicas = replicas;
  }

  public static App ofKeyword(String keyword) {
    return valueOf(keyword.toUpperCase(Locale.ROOT));
  }

  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }
}
