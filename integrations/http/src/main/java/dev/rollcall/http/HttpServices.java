package dev.rollcall.http;

import dev.rollcall.client.Endpoint;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.balance.Balancer;
import dev.rollcall.client.balance.BalancerBuilder;
import dev.rollcall.client.cache.ServiceCache;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The services that requests can address by name instead of by host, and the rules for calls to
 * them. HTTP clients that share this object also share the statistics of calls. Thread-safe.
 */
public final class HttpServices {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The number of checks for idle services per idle time. */
  private static final int IDLE_CHECKS = 10;

  private final Function<String, ServiceCache> caches;
  private final UnaryOperator<BalancerBuilder> balancers;
  private final Predicate<String> isService;
  private final Optional<Duration> timeout;
  private final int attempts;
  private final Duration idle;
  private final ConcurrentHashMap<String, Service> services = new ConcurrentHashMap<>();
  private final AtomicLong checkedNanos = new AtomicLong(System.nanoTime());

  private HttpServices(Builder builder) {
    caches = builder.caches;
    balancers = builder.balancers;
    isService = builder.isService;
    timeout = builder.timeout;
    attempts = builder.attempts;
    idle = builder.idle;
  }

  /** Returns the services of a registry with the default rules. */
  public static HttpServices of(RegistryClient registry) {
    return builder(registry::cache).build();
  }

  /**
   * Returns a builder for custom rules.
   *
   * @param caches returns the cache of a service: {@code registry::cache}, or a function for
   *     another namespace. A cache is closed when its service was not called for 10 minutes, unless
   *     the function returns the same cache each time
   */
  public static Builder builder(Function<String, ServiceCache> caches) {
    return new Builder(caches);
  }

  /**
   * Returns the default timeout of calls.
   *
   * @param clientTimeout timeout of the HTTP client, used unless this object has a timeout
   */
  Duration timeout(Optional<Duration> clientTimeout) {
    return timeout.or(() -> clientTimeout).orElse(TIMEOUT);
  }

  /** Returns the service of a request; null when its URI names an ordinary host. */
  @Nullable Service find(@Nullable String scheme, @Nullable String host, int port) {
    if (host == null || port >= 0 || !isService.test(host)) {
      return null;
    }
    boolean isSecure = "https".equalsIgnoreCase(scheme);
    String name = host.toLowerCase(Locale.ROOT);
    String key = isSecure ? name + " with TLS" : name;
    Service service = services.get(key);
    if (service == null || !service.markCalled()) {
      service =
          services.compute(
              key,
              (same, old) ->
                  old != null && old.markCalled() ? old : newService(name, isSecure, old));
    }
    releaseIdle();
    return service;
  }

  private void releaseIdle() {
    long now = System.nanoTime();
    long last = checkedNanos.get();
    if (now - last > idle.toNanos() / IDLE_CHECKS && checkedNanos.compareAndSet(last, now)) {
      services.values().forEach(it -> it.release(idle, caches));
    }
  }

  private Service newService(String name, boolean isSecure, @Nullable Service before) {
    ServiceCache cache = caches.apply(name);
    BalancerBuilder settings =
        Balancer.over(cache).endpoint(it -> isHttp(it) && (!isSecure || isSecure(it)));
    return new Service(cache, balancers.apply(settings).build(), attempts, before);
  }

  private static boolean isHttp(Endpoint endpoint) {
    return endpoint.protocol().equalsIgnoreCase("http") || isHttps(endpoint);
  }

  private static boolean isHttps(Endpoint endpoint) {
    return endpoint.protocol().equalsIgnoreCase("https");
  }

  /** Returns whether an HTTP endpoint uses TLS. */
  static boolean isSecure(Endpoint endpoint) {
    return endpoint.tls() || isHttps(endpoint);
  }

  /** Collects the rules. Not thread-safe. */
  public static final class Builder {
    private final Function<String, ServiceCache> caches;
    private UnaryOperator<BalancerBuilder> balancers = UnaryOperator.identity();
    private Predicate<String> isService =
        host -> host.indexOf('.') < 0 && host.indexOf(':') < 0 && !host.equals("localhost");
    private Optional<Duration> timeout = Optional.empty();
    private int attempts = 2;
    private Duration idle = Duration.ofMinutes(10);

    private Builder(Function<String, ServiceCache> caches) {
      this.caches = caches;
    }

    /** Settings of the balancer of each service, such as {@code it -> it.near(zone)}. */
    public Builder balancers(UnaryOperator<BalancerBuilder> value) {
      balancers = value;
      return this;
    }

    /**
     * Sets which hosts are names of services, in URIs without a port. By default these are hosts
     * without a dot, except {@code localhost}. Other requests go to the host in their URI.
     */
    public Builder isService(Predicate<String> value) {
      isService = value;
      return this;
    }

    /**
     * The timeout of a call with its retries, for requests without a timeout. The default is the
     * response timeout of Apache's client, or 30 s if there is none.
     *
     * @throws IllegalArgumentException when the timeout is not positive
     */
    public Builder timeout(Duration value) {
      if (value.isNegative() || value.isZero()) {
        throw new IllegalArgumentException("timeout must be positive, not " + value);
      }
      timeout = Optional.of(value);
      return this;
    }

    /**
     * The highest number of attempts per call; by default 2. Use 1 to turn off retries.
     *
     * @throws IllegalArgumentException when the number is below 1
     */
    public Builder attempts(int most) {
      if (most < 1) {
        throw new IllegalArgumentException("a call needs at least 1 attempt, not " + most);
      }
      attempts = most;
      return this;
    }

    /** The time without calls after which a service is no longer watched. */
    Builder idle(Duration value) {
      idle = value;
      return this;
    }

    /** Returns the services for HTTP clients. */
    public HttpServices build() {
      return new HttpServices(this);
    }
  }
}
