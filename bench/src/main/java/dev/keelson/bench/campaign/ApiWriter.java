package dev.keelson.bench.campaign;

import dev.keelson.bench.campaign.record.RecordFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** Adds keys to a ConfigMap from outside the cluster, and records the acknowledged keys. Thread-safe. */
final class ApiWriter {
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);
  private static final int READ_ATTEMPTS = 5;

  private final Machines machines;
  private final RecordFiles files;
  private final String token;
  private final AtomicInteger writes = new AtomicInteger();

  ApiWriter(Machines machines, RecordFiles files) throws IOException, InterruptedException {
    this.machines = machines;
    this.files = files;
    token = machines.kubectl(Machines.TIMEOUT, "create", "token", "default", "--duration=48h").check().strip();
  }

  void write(String address) throws IOException, InterruptedException {
    var key = "w" + writes.incrementAndGet();
    var result = machines.runOutside(COMMAND_TIMEOUT, "curl", "-q", "-fs", "--noproxy", "*", "-m", "3", "-o",
        "/dev/null", "--cacert",
        machines.share().resolve("ca.crt").toString(), "-X", "PATCH", "-H", "Authorization: Bearer " + token,
        "-H", "Content-Type: application/merge-patch+json", "-d", "{\"data\": {\"" + key + "\": \"\"}}",
        "https://" + address + ":6443/api/v1/namespaces/default/configmaps/writes");
    if (result.succeeded()) {
      files.append(RecordFiles.ACKNOWLEDGED, key + " " + address);
    }
  }

  /** If the API does not respond, nothing is recorded, which the judge reports. */
  void recordStoredKeys() throws IOException, InterruptedException {
    for (int attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
      var result = machines.kubectl(COMMAND_TIMEOUT, "get", "configmap", "writes",
          "--output=go-template={{range $key, $_ := .data}}{{println $key}}{{end}}");
      if (result.succeeded()) {
        result.out().lines().forEach(key -> files.append(RecordFiles.STORED, key));
        return;
      }
    }
  }
}
