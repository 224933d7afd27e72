package io.leme.client;

import io.leme.client.config.CallObserver;
import io.leme.client.config.ClientSettings;
import io.leme.client.config.Endpoint;
import io.leme.client.config.EndpointDiscovery;
import io.leme.client.config.EndpointPolicy;
import io.leme.client.config.Timing;
import io.leme.client.config.TlsMaterial;
import io.leme.client.config.UserPassword;
import io.leme.client.kv.ByteSequence;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Builds a [LemeClient]. Only the endpoints are required.
public final class LemeClientBuilder {
    private static final long WATCH_BUFFER_BYTES = 8L << 20;

    private List<Endpoint> endpoints = List.of();
    private @Nullable TlsMaterial tls;
    private Timing timing = Timing.standard();
    private EndpointPolicy policy = EndpointPolicy.ROUND_ROBIN;
    private String userAgent = "leme-client";
    private long watchBufferBytes = WATCH_BUFFER_BYTES;
    private @Nullable Executor executor;
    private @Nullable UserPassword user;
    private @Nullable Callable<String> passwordSource;
    private @Nullable CallObserver observer;
    private ByteSequence namespace = ByteSequence.empty();
    private int requestConnections;
    private boolean environmentRead;

    LemeClientBuilder() {}

    /// Takes settings from the variables of etcdctl: `ETCDCTL_ENDPOINTS`; `ETCDCTL_CACERT`,
    /// `ETCDCTL_CERT` and `ETCDCTL_KEY`; `ETCDCTL_USER` and `ETCDCTL_PASSWORD`. Each of these three
    /// groups replaces an earlier setting, unless its variables are missing or empty.
    ///
    /// @param variables usually `System.getenv()`
    /// @throws IllegalArgumentException if a variable is invalid
    public LemeClientBuilder environment(Map<String, String> variables) {
        var etcdctl = new EtcdctlVariables(variables);
        endpoints = etcdctl.endpoints().orElse(endpoints);
        tls = etcdctl.tls().orElse(tls);
        etcdctl.user().ifPresent(named -> user(named.user(), named.password()));
        environmentRead = true;
        return this;
    }

    /// Sets the addresses of the members, in the format of [Endpoint#parse].
    public LemeClientBuilder endpoints(String... addresses) {
        return endpoints(Arrays.stream(addresses).map(Endpoint::parse).toList());
    }

    /// Sets the addresses of the members.
    public LemeClientBuilder endpoints(List<Endpoint> newEndpoints) {
        endpoints = List.copyOf(newEndpoints);
        return this;
    }

    /// Sets the members that DNS names for a domain, see [EndpointDiscovery#ofDomain].
    public LemeClientBuilder domain(String domain) {
        return endpoints(EndpointDiscovery.ofDomain(domain));
    }

    /// Sets the trusted authorities and the client certificate. Without it, endpoints without a
    /// scheme are connected to in plaintext.
    public LemeClientBuilder tls(TlsMaterial material) {
        tls = material;
        return this;
    }

    /// Sets a user of the store. The client renews its token when it expires.
    public LemeClientBuilder user(String name, String password) {
        user = new UserPassword(name, password);
        passwordSource = null;
        return this;
    }

    /// Sets a user whose password is the content of a file, without surrounding white space. The
    /// file is read at each login, so it may rotate, as the token of a service account does.
    public LemeClientBuilder userWithPasswordFile(String name, Path file) {
        return userWithPasswordFrom(name, () -> Files.readString(file).strip());
    }

    /// Sets a user whose password is asked for at each login, on a thread that may block.
    public LemeClientBuilder userWithPasswordFrom(String name, Callable<String> source) {
        user = new UserPassword(name, "");
        passwordSource = source;
        return this;
    }

    /// Confines the client to the keys with this prefix, which it adds to requests and removes from
    /// results. Permissions and [LemeClient#top] keep the whole keys, and revisions, leases and
    /// compaction stay those of the whole store.
    public LemeClientBuilder namespace(ByteSequence prefix) {
        namespace = prefix;
        return this;
    }

    /// Sets all timeouts at once; [Timing#standard] by default.
    public LemeClientBuilder timing(Timing newTiming) {
        timing = newTiming;
        return this;
    }

    /// Sets how long one request may take, including all its attempts; 10 s by default.
    public LemeClientBuilder requestTimeout(Duration timeout) {
        timing = timing.withRequestTimeout(timeout);
        return this;
    }

    /// Sets the choice of the first endpoint of a request; round robin by default.
    public LemeClientBuilder policy(EndpointPolicy newPolicy) {
        policy = newPolicy;
        return this;
    }

    /// Sets the executor that completes futures and calls listeners.
    ///
    /// By default the client starts as many threads as it needs, so that any callback may block.
    /// Blocking methods, locks and sessions never need this executor. `Runnable::run` uses the
    /// network threads, which saves a thread switch; then no callback may block, and blocking
    /// methods fail in one.
    public LemeClientBuilder executor(Executor newExecutor) {
        executor = newExecutor;
        return this;
    }

    /// Sets an observer of all calls, for metrics and traces.
    public LemeClientBuilder observer(CallObserver newObserver) {
        observer = newObserver;
        return this;
    }

    /// Sets the name of the client in the logs of servers; `leme-client` by default.
    public LemeClientBuilder userAgent(String name) {
        userAgent = name;
        return this;
    }

    /// Sets how many bytes of undelivered events one watcher may buffer before the store is made to
    /// hold further ones back; 8 MiB by default.
    public LemeClientBuilder watchBufferBytes(long bytes) {
        watchBufferBytes = bytes;
        return this;
    }

    /// Opens several connections to each member in use: one for watches, one for reads of key
    /// ranges, and this many that other requests take in turn. A small response then does not wait
    /// behind large ones, and several network threads share the work. With 0, the default, all
    /// calls share one connection.
    public LemeClientBuilder separateConnections(int forRequests) {
        requestConnections = forRequests;
        return this;
    }

    /// Builds the client. It connects when it is first used.
    ///
    /// @throws IllegalArgumentException if there is no endpoint, or TLS files can't be read
    public LemeClient build() {
        return build(System::nanoTime);
    }

    LemeClient build(LongSupplier nanoTime) {
        if (environmentRead && endpoints.isEmpty()) {
            throw new IllegalArgumentException(
                    "ETCDCTL_ENDPOINTS is not set; for `leme up`, run:"
                            + " eval \"$(leme env --keys)\"");
        }
        if (requestConnections < 0) {
            throw new IllegalArgumentException(
                    "requestConnections is negative: " + requestConnections);
        }
        return ConnectedClient.open(
                new ClientSettings(
                        endpoints,
                        tls,
                        timing,
                        policy,
                        userAgent,
                        watchBufferBytes,
                        executor,
                        user,
                        observer,
                        namespace),
                requestConnections,
                passwordSource,
                nanoTime);
    }
}
