package io.leme.launcher.terminal.top;

import io.leme.client.LemeClient;
import io.leme.client.LemeClientBuilder;
import io.leme.client.config.Endpoint;
import io.leme.client.config.EndpointPolicy;
import io.leme.client.config.TlsMaterial;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.EtcdctlFlags;
import io.leme.common.cli.UsageException;
import io.leme.gateway.history.store.MetricsReader;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.terminal.api.ClusterOptions;
import io.leme.launcher.terminal.api.GatewayKeys;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.api.UpAddresses;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Opens clients of the store that [EtcdctlFlags] select.
///
/// @param up a data directory that takes the place of the flags and variables
public record EndpointOptions(CommandLine line, Optional<UpAddresses> up) {

    /// As etcdctl's `--command-timeout`.
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    private static final List<String> OF_GATEWAY =
            List.of("--kubeconfig", "--context", "--as", "--as-group");

    public EndpointOptions(CommandLine line) {
        this(line, Optional.empty());
    }

    /// Whether the command line has a flag that needs a gateway.
    public boolean needsGateway(List<String> gatewayFlags) {
        return firstGiven(OF_GATEWAY, gatewayFlags).isPresent();
    }

    /// Whether a command is meant for a store rather than a gateway. Flags prevail over variables,
    /// and `KUBECONFIG` over `ETCDCTL_ENDPOINTS`: `leme env` sets both.
    ///
    /// @param gatewayFlags the command's own flags that need a gateway
    /// @param storeFlags those that need a store
    /// @throws UsageException if the flags contradict each other, or the store has no URL
    public boolean selectsStore(
            Terminal terminal, List<String> gatewayFlags, List<String> storeFlags) {
        Optional<String> ofGateway = firstGiven(OF_GATEWAY, gatewayFlags);
        Optional<String> ofStore = firstGiven(EtcdctlFlags.NAMES, storeFlags);
        if (ofStore.isEmpty()) {
            return ofGateway.isEmpty()
                    && !line.isGiven("--data-dir")
                    && terminal.environment().getOrDefault("KUBECONFIG", "").isEmpty()
                    && namesStore(terminal);
        }
        ofGateway.ifPresent(flag -> line.exclude(flag, ofStore.get()));
        firstGiven(EtcdctlFlags.NAMES, List.of())
                .ifPresent(flag -> line.exclude("--data-dir", flag));
        // Credentials go only to a store that was named.
        if (isGiven() && !namesStore(terminal)) {
            throw new UsageException(ofStore.get() + " needs the URL of a member in --endpoints");
        }
        return true;
    }

    /// Whether the command line has one of etcdctl's flags.
    public boolean isGiven() {
        return EtcdctlFlags.NAMES.stream().anyMatch(line::isGiven);
    }

    private Optional<String> firstGiven(List<String> common, List<String> own) {
        return Stream.concat(common.stream(), own.stream())
                .filter(line.given()::contains)
                .findFirst();
    }

    /// Whether the command line or the environment names a store.
    public boolean namesStore(Terminal terminal) {
        return flags(terminal).namesEndpoints();
    }

    /// The data directory of `leme up` whose store the variables name, as `leme env` sets them.
    public Optional<UpDataDirectory> directoryOfVariables(Terminal terminal) {
        Optional<Path> certificate = flags(terminal).certificate();
        String urls = String.join(",", flags(terminal).endpoints()) + ",";
        return certificate
                .map(file -> new UpDataDirectory(file.resolve("../..").normalize()))
                .filter(data ->
                        !isGiven() && certificate.get().equals(data.keys().resolve("admin.crt")))
                .flatMap(UpAddresses::of)
                .filter(saved -> namesStore(terminal) && (saved.store() + ",").startsWith(urls))
                .map(UpAddresses::data);
    }

    /// @throws TerminalFailure if an option is unusable
    public LemeClient connect(Terminal terminal) {
        return connect(terminal, REQUEST_TIMEOUT);
    }

    public LemeClient connect(Terminal terminal, Duration requestTimeout) {
        return clients(terminal, requestTimeout).apply(urls(terminal));
    }

    public List<String> urls(Terminal terminal) {
        List<String> urls = flags(terminal).endpoints();
        try {
            return urls.stream().map(each -> Endpoint.parse(each).toString()).toList();
        } catch (IllegalArgumentException invalid) {
            throw new UsageException("--endpoints: " + invalid.getMessage());
        }
    }

    public MetricsReader metrics(Terminal terminal) {
        EtcdctlFlags flags = flags(terminal);
        try {
            return new MetricsReader(flags.authority(), flags.identity(IdentityFiles::new));
        } catch (IllegalArgumentException unusable) {
            throw new TerminalFailure(String.valueOf(unusable.getMessage()));
        }
    }

    /// Opens clients of any URLs, on any thread. A password is asked for only once.
    public Function<List<String>, LemeClient> clients(Terminal terminal, Duration requestTimeout) {
        // Each member scans its own space, and has the revisions that it has reported, so
        // the same one is asked each time.
        LemeClientBuilder builder =
                LemeClient.builder()
                        .policy(EndpointPolicy.STICKY)
                        .requestTimeout(requestTimeout)
                        .userAgent(ClusterOptions.userAgent(line));
        tls(terminal).ifPresent(builder::tls);
        if (line.declares("--namespace")) {
            line.optional("--namespace").map(GatewayKeys::inNamespace).ifPresent(builder::observer);
        }
        EtcdctlFlags flags = flags(terminal);
        Supplier<Optional<String>> ask =
                () -> terminal.keyboard().map(_ -> System.console()).flatMap(EtcdctlFlags::askOn);
        flags.user().ifPresent(name -> builder.user(name, flags.password(ask)));
        return urls -> {
            try {
                synchronized (builder) {
                    return builder.endpoints(urls.toArray(String[]::new)).build();
                }
            } catch (IllegalArgumentException unusable) {
                throw new TerminalFailure("--cacert, --cert or --key: " + unusable.getMessage());
            }
        };
    }

    private Optional<TlsMaterial> tls(Terminal terminal) {
        Optional<TlsMaterial> trusted =
                flags(terminal).authority().map(file -> trusting(file, terminal));
        TlsMaterial anonymous = trusted.orElseGet(TlsMaterial::platform);
        return flags(terminal).identity(anonymous::withIdentity).or(() -> trusted);
    }

    /// The JDK's verifier reads all of the platform's CAs, which takes 20 ms. Only a store that is
    /// not of `leme up` may need its laxer rules.
    private TlsMaterial trusting(Path authorities, Terminal terminal) {
        if (up.isEmpty()) {
            return TlsMaterial.trusting(authorities);
        }
        try {
            var verifier = ClientTls.trustManager(Optional.of(authorities), terminal.clock());
            return new TlsMaterial(null, null, null, verifier);
        } catch (PkiException unusable) {
            throw new TerminalFailure(String.valueOf(unusable.getMessage()));
        }
    }

    public EtcdctlFlags flags(Terminal terminal) {
        return up.isPresent()
                ? new EtcdctlFlags(
                        flag -> Optional.ofNullable(up.get().storeFlags().get(flag)),
                        terminal.directory())
                : EtcdctlFlags.of(line, terminal.environment(), terminal.directory());
    }
}
