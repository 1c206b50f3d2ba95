package dev.keelson.api.etcd.auth;

import com.nimbusds.jose.JWSAlgorithm;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.config.AuthSettings;
import dev.keelson.api.etcd.quota.Quota;
import dev.keelson.base.GoDuration;
import dev.keelson.base.time.WallTime;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and connects the authentication of one member. */
public final class Auth implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Auth.class);
  private static final String DEFAULT_ALGORITHM = "RS256";
  private static final Duration DEFAULT_LIFETIME = Duration.ofMinutes(5);
  private static final List<String> JWT_OPTIONS = List.of("priv-key", "pub-key", "sign-method", "ttl");

  private final Passwords passwords;
  private final ServerServiceDefinition service;
  private final AuthInterceptor interceptor;
  private final RootCheck rootCheck;
  private final RemoteGuard remoteGuard;
  private final Logins logins;

  private Auth(
      Passwords passwords, ServerServiceDefinition service, AuthInterceptor interceptor, RootCheck rootCheck,
      RemoteGuard remoteGuard, Logins logins) {
    this.passwords = passwords;
    this.service = service;
    this.interceptor = interceptor;
    this.rootCheck = rootCheck;
    this.remoteGuard = remoteGuard;
    this.logins = logins;
  }

  /** Throws if a token key cannot be read. */
  public static Auth open(
      AuthSettings settings, Reservation reservation, Quota quota, Accounts accounts, Backend backend,
      StaleCalls stale, WallTime time) throws IOException {
    Tokens tokens = switch (settings.tokens()) {
      case SIMPLE -> new SimpleTokens(settings.tokenIdleMax(), time);
      case JWT -> jwt(settings, time);
    };
    var passwords = new Passwords(settings.bcryptCost());
    var identification = new Authenticator(accounts, tokens, settings.certificateNames());
    var remoteGuard = new RemoteGuard(reservation, backend.store(), backend.reads(), quota);
    var service = new AuthService(backend, accounts, passwords, tokens);
    return new Auth(passwords, service.define(),
        new AuthInterceptor(accounts, identification, backend.store(), backend.reads(), remoteGuard, stale),
        new RootCheck(accounts, identification, passwords, backend.reads()), remoteGuard,
        new Logins(accounts, service));
  }

  private static Tokens jwt(AuthSettings settings, WallTime time) throws IOException {
    var options = settings.tokenOptions();
    var unknown = options.keySet().stream().filter(option -> !JWT_OPTIONS.contains(option)).sorted().toList();
    if (!unknown.isEmpty()) {
      LOG.warn("--auth-token has unknown JWT options: {}; valid options are {}", unknown, JWT_OPTIONS);
    }
    var algorithm = JWSAlgorithm.parse(options.getOrDefault("sign-method", DEFAULT_ALGORITHM));
    Duration lifetime = options.containsKey("ttl")
        ? GoDuration.tryParse(options.get("ttl"))
            .orElseThrow(() -> new IOException("--auth-token: ttl must be a duration, such as 5m"))
        : DEFAULT_LIFETIME;
    return new JwtTokens(JwtKeys.read(algorithm, options), algorithm, lifetime, time);
  }

  public ServerServiceDefinition service() {
    return service;
  }

  /** Returns the check that must run before all services, including this one. */
  public AuthInterceptor interceptor() {
    return interceptor;
  }

  public Passwords passwords() {
    return passwords;
  }

  public RootCheck rootCheck() {
    return rootCheck;
  }

  public RemoteGuard remoteGuard() {
    return remoteGuard;
  }

  public Logins logins() {
    return logins;
  }

  @Override
  public void close() {
    passwords.close();
  }
}
