package dev.keelson.orchestrator.aggregate;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.authn.ProxyHeaders;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.relay.AddressPolicy;
import dev.keelson.orchestrator.relay.Relay;
import dev.keelson.orchestrator.relay.ServerDialer;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.apiregistration.v1.APIService;
import dev.keelson.orchestrator.types.apiregistration.v1.APIServiceSpec;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.webhook.ServiceAddress;
import dev.keelson.orchestrator.webhook.WebhookCaller.CallFailed;
import dev.keelson.serving.http.Header;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards requests to the servers of APIServices. Thread-safe: changes of the registrations hold this object's lock,
 * and request threads read them from a concurrent map.
 */
public final class Aggregator {
  private static final Logger LOG = LoggerFactory.getLogger(Aggregator.class);

  private final Lookup lookup;
  private final AddressPolicy addressPolicy;
  private final Supplier<Identity> identitySupplier;
  private final ProxyHeaders names;
  private final RandomGenerator random;
  private final boolean sandboxed;
  private Identity clientIdentity;
  private final Map<String, Registration> registrations = new ConcurrentHashMap<>();

  /** This is set once, before the server accepts requests. */
  private Runnable failureListener = () -> { };

  /**
   * Creates an aggregator without registrations.
   *
   * @param identitySupplier supplies the current client certificate with which this server authenticates to aggregated
   *     servers
   * @param names the names of the headers in which aggregated servers expect the user
   * @param random chooses among the endpoints of a service
   * @param sandboxed see {@link Relay}
   */
  public Aggregator(Lookup lookup, AddressPolicy addressPolicy, Supplier<Identity> identitySupplier, ProxyHeaders names,
      RandomGenerator random, boolean sandboxed) {
    this.lookup = lookup;
    this.addressPolicy = addressPolicy;
    this.identitySupplier = identitySupplier;
    this.names = names;
    this.random = random;
    this.sandboxed = sandboxed;
    this.clientIdentity = identitySupplier.get();
  }

  /**
   * Adds or replaces an APIService. If it has no service reference, this server serves the API itself.
   *
   * @return whether the routing of requests has changed
   */
  public synchronized boolean put(APIService service) {
    var name = service.name();
    var spec = service.spec();
    var known = registrations.get(name);
    if (!spec.hasService()) {
      registrations.remove(name);
    } else if (known == null || !known.spec().equals(spec)) {
      register(name, spec);
    }
    return !Optional.ofNullable(registrations.get(name)).equals(Optional.ofNullable(known));
  }

  private void register(String name, APIServiceSpec spec) {
    try {
      registrations.put(name, new Registration(
          name, spec, new Relay(dialer(spec), sandboxed, this::userHeaders, names::isIdentityHeader), random));
    } catch (IOException | GeneralSecurityException | IllegalArgumentException invalid) {
      LOG.warn("APIService {} is unavailable because its caBundle is invalid: {}", name, invalid.getMessage());
      registrations.remove(name);
    }
  }

  /** Switches to this server's renewed client certificate, if there is one. */
  synchronized void renew() {
    var current = identitySupplier.get();
    if (!current.certificate().equals(clientIdentity.certificate())) {
      clientIdentity = current;
      registrations().forEach(each -> register(each.name(), each.spec()));
    }
  }

  private ServerDialer dialer(APIServiceSpec spec) throws IOException, GeneralSecurityException {
    var authorities = new String(spec.caBundle(), StandardCharsets.UTF_8);
    return new ServerDialer(addressPolicy, clientIdentity, authorities, spec.insecureSkipTLSVerify()
        ? Optional.empty() : Optional.of(ServiceAddress.host(Registration.service(spec))));
  }

  public synchronized void remove(APIService service) {
    registrations.remove(service.name());
  }

  /** Returns the headers that identify the user to the aggregated server (request-header authentication). */
  private List<Header> userHeaders(User user) {
    var headers = new ArrayList<Header>();
    headers.add(header(names.users().getFirst(), user.name()));
    if (!user.uid().isEmpty()) {
      headers.add(header(ProxyHeaders.UID, user.uid()));
    }
    user.groups().forEach(group -> headers.add(header(names.groups().getFirst(), group)));
    user.extra().forEach((name, values) -> values.forEach(value -> headers.add(header(
        names.extraPrefixes().getFirst() + URLEncoder.encode(name.toLowerCase(Locale.ROOT), StandardCharsets.UTF_8),
        value))));
    return headers;
  }

  /** Rejects a value with line breaks, which a name from a certificate may contain. */
  private static Header header(String name, String value) {
    try {
      return new Header(name, value);
    } catch (IllegalArgumentException invalid) {
      throw Refusals.badRequest("invalid header field value for \"" + name + "\"");
    }
  }

  /** Sets a listener that runs when a server does not respond to a request. It must not block. */
  void onFailure(Runnable listener) {
    failureListener = listener;
  }

  List<Registration> registrations() {
    return List.copyOf(registrations.values());
  }

  public boolean has(GroupVersion version) {
    return find(version).isPresent();
  }

  private Optional<Registration> find(GroupVersion version) {
    return Optional.ofNullable(registrations.get(version.version() + "." + version.group()));
  }

  /**
   * Forwards the request if an aggregated server is registered for its group version.
   *
   * @return whether the request was forwarded
   */
  public boolean tryForward(ApiCall call, Availability availability) {
    var version = version(call).filter(this::has);
    // Do not wait for the next check: after a rotation, the old certificate may be rejected within seconds.
    version.ifPresent(_ -> renew());
    var registration = version.flatMap(this::find);
    registration.ifPresent(found -> forward(call, found, availability));
    return registration.isPresent();
  }

  /**
   * Forwards a request. If the server is unavailable, a discovery request fails at once, so that starting controllers
   * do not wait. A resource request checks the server again first, so that discovery is up to date before any client
   * gets a response.
   */
  private void forward(ApiCall call, Registration registration, Availability availability) {
    if (!availability.isAvailable(registration.version())
        && (call.info().target().isEmpty() || !availability.checkNow(registration))) {
      throw Refusals.unavailable("service unavailable");
    }
    try {
      registration.relay().forward(call, registration.destinations(lookup, call.http().target()).getFirst());
    } catch (CallFailed noEndpoints) {
      failureListener.run();
      throw Refusals.unavailable("service unavailable");
    } catch (Refusal refusal) {
      failureListener.run();
      throw refusal;
    }
  }

  /** Returns the group version of a resource, discovery or OpenAPI request. */
  private static Optional<GroupVersion> version(ApiCall call) {
    if (call.info().target().isPresent()) {
      return Optional.of(call.target().version());
    }
    var parts = call.info().path().replaceFirst("^/openapi/v3", "").split("/", -1);
    return parts.length >= 4 && parts[1].equals("apis")
        ? Optional.of(new GroupVersion(parts[2], parts[3]))
        : Optional.empty();
  }
}
