package io.leme.launcher.terminal.top;

import io.leme.client.LemeClient;
import io.leme.client.LemeClientBuilder;
import io.leme.client.config.EndpointPolicy;
import io.leme.client.config.TlsMaterial;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Terminal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of etcdctl that say which store is asked, and as whom. As there, each has a variable
/// `ETCDCTL_NAME`. An option overrides its variable.
public final class EndpointOptions {
    /// As etcdctl's `--command-timeout`.
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    @Option(
            names = "--endpoints",
            paramLabel = "URLS",
            description =
                    "Ask these members of a store, and no gateway. This and the next five are"
                            + " as in etcdctl, with its variables such as ETCDCTL_ENDPOINTS.")
    private @Nullable String endpoints;

    @Option(names = "--cacert", paramLabel = "FILE", description = "Verifies the store.")
    private @Nullable String authority;

    @Option(names = "--cert", paramLabel = "FILE", description = "Your certificate.")
    private @Nullable String certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "Its key.")
    private @Nullable String key;

    @Option(names = "--user", paramLabel = "NAME[:PASSWORD]", description = "A user of the store.")
    private @Nullable String user;

    @Option(names = "--password", paramLabel = "TEXT", description = "Default: asks for it.")
    private @Nullable String password;

    /// Whether the command line or the environment names a store.
    public boolean namesStore(Terminal terminal) {
        return value(endpoints, "ENDPOINTS", terminal).isPresent();
    }

    /// @throws TerminalFailure if an option is unusable
    public LemeClient connect(Terminal terminal) {
        // Each member scans its own space, so one of them is asked each time.
        LemeClientBuilder builder =
                LemeClient.builder()
                        .policy(EndpointPolicy.STICKY)
                        .requestTimeout(REQUEST_TIMEOUT)
                        .userAgent("leme-top");
        try {
            builder.endpoints(value(endpoints, "ENDPOINTS", terminal).orElseThrow().split(",", -1));
        } catch (IllegalArgumentException invalid) {
            throw new TerminalFailure("--endpoints: " + invalid.getMessage());
        }
        tls(terminal).ifPresent(builder::tls);
        value(user, "USER", terminal).ifPresent(name -> logIn(builder, name, terminal));
        try {
            return builder.build();
        } catch (IllegalArgumentException unusable) {
            throw new TerminalFailure("--cacert, --cert or --key: " + unusable.getMessage());
        }
    }

    private Optional<TlsMaterial> tls(Terminal terminal) {
        Optional<Path> trusted = file(authority, "CACERT", terminal);
        Optional<Path> chain = file(certificate, "CERT", terminal);
        Optional<Path> secret = file(key, "KEY", terminal);
        if (chain.isPresent() != secret.isPresent()) {
            throw new TerminalFailure("--cert and --key need each other");
        }
        return trusted.or(() -> chain)
                .map(_ ->
                        new TlsMaterial(
                                trusted.orElse(null), chain.orElse(null), secret.orElse(null)));
    }

    /// With `--password`, a colon belongs to the name, as in etcdctl.
    private void logIn(LemeClientBuilder builder, String name, Terminal terminal) {
        Optional<String> given = value(password, "PASSWORD", terminal);
        int colon = name.indexOf(':');
        if (given.isEmpty() && colon >= 0) {
            builder.user(name.substring(0, colon), name.substring(colon + 1));
        } else {
            builder.user(name, given.orElseGet(() -> ask(terminal)));
        }
    }

    private static String ask(Terminal terminal) {
        return terminal.keyboard()
                .map(_ -> System.console())
                .map(console -> console.readPassword("Password: "))
                .map(String::new)
                .orElseThrow(() ->
                        new TerminalFailure(
                                "--user has no password",
                                "Give it with --password or ETCDCTL_PASSWORD."));
    }

    private static Optional<Path> file(@Nullable String option, String name, Terminal terminal) {
        return value(option, name, terminal).map(terminal.directory()::resolve);
    }

    private static Optional<String> value(@Nullable String option, String name, Terminal terminal) {
        return Optional.ofNullable(option)
                .or(() -> Optional.ofNullable(terminal.environment().get("ETCDCTL_" + name)))
                .filter(text -> !text.isEmpty());
    }
}
