package dev.keelson.orchestrator.program.monitor;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.user.ClientCertificates;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The CAs for client certificates, which the API servers publish in a ConfigMap that an informer watches. Empty until
 * it has been read. The informer's thread replaces them, and any thread may read them.
 */
final class PublishedClientCas implements Supplier<ClientCertificates>, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PublishedClientCas.class);
  private static final Selection PUBLISHED =
      new Selection("kube-system", "", "metadata.name=extension-apiserver-authentication");

  private final InstantSource clock;
  private final TypedInformer<ConfigMap> informer;
  private volatile ClientCertificates current;

  private PublishedClientCas(ApiClient client, InstantSource clock, RandomGenerator random) {
    this.clock = clock;
    this.current = new ClientCertificates(List.of(), clock);
    this.informer = TypedInformer.start(client, ConfigMap.TYPE, PUBLISHED, random);
  }

  static PublishedClientCas follow(ApiClient client, InstantSource clock, RandomGenerator random) {
    var users = new PublishedClientCas(client, clock, random);
    var _ = users.informer.listen((_, after) -> after.ifPresent(users::read));
    return users;
  }

  private void read(ConfigMap map) {
    var text = map.data().getOrZero("client-ca-file");
    try {
      current = new ClientCertificates(Certificates.parse(text, "client-ca-file"), clock);
    } catch (IOException unreadable) {
      LOG.warn("Failed to parse the client CA in ConfigMap kube-system/extension-apiserver-authentication; keeping the"
          + " previous one: {}", unreadable.getMessage());
    }
  }

  @Override
  public ClientCertificates get() {
    return current;
  }

  @Override
  public void close() {
    informer.close();
  }
}
