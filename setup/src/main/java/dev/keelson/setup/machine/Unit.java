package dev.keelson.setup.machine;

/** The systemd units that the packages install. */
public enum Unit {
  SERVER("keelson-server.service"),
  AGENT("keelson-agent.service"),
  ETCD("keelson-etcd.service");

  private final String fileName;

  Unit(String fileName) {
    this.fileName = fileName;
  }

  public String fileName() {
    return fileName;
  }

  @Override
  public String toString() {
    return fileName;
  }
}
