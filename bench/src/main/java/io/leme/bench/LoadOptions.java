package io.leme.bench;

import io.leme.bench.load.Connections;
import io.leme.bench.load.KeyGenerator;
import io.leme.bench.load.Load;
import io.leme.bench.load.LoadDriver;
import io.leme.bench.load.Pace;
import io.leme.bench.load.Phases;
import io.leme.bench.load.Target;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Command line options that all load commands share.
final class LoadOptions {
    @Option(
            names = "--endpoints",
            split = ",",
            defaultValue = "http://127.0.0.1:2379",
            description = "client URLs, separated by commas (default: ${DEFAULT-VALUE})")
    private List<URI> endpoints = List.of();

    @Option(names = "--cacert", description = "CA certificate file, for https endpoints")
    private @Nullable Path trustedCa;

    @Option(names = "--cert", description = "client certificate file")
    private @Nullable Path certificate;

    @Option(names = "--key", description = "client key file")
    private @Nullable Path key;

    @Option(
            names = "--connections",
            description =
                    "HTTP/2 connections, assigned to the endpoints in turn (${DEFAULT-VALUE})")
    private int connections = 8;

    @Option(
            names = "--in-flight",
            description = "requests in flight; at most this many with --rate (${DEFAULT-VALUE})")
    private int inFlight = 256;

    @Option(
            names = "--rate",
            defaultValue = "0",
            description =
                    "requests per second at a fixed rate, regardless of responses, with"
                            + " latency from the time each was due; 0: as fast as"
                            + " --in-flight allows")
    private double rate;

    @Option(names = "--keys", description = "size of the key space (${DEFAULT-VALUE})")
    private int keys = 100_000;

    @Option(names = "--value-bytes", description = "size of a value (${DEFAULT-VALUE})")
    private int valueBytes = 256;

    @Option(names = "--prefix", description = "prefix of all keys (${DEFAULT-VALUE})")
    private String prefix = "bench/";

    @Option(
            names = "--warm-up",
            defaultValue = "3",
            description = "seconds before the measurement (${DEFAULT-VALUE})")
    private double warmUpSeconds;

    @Option(
            names = "--seconds",
            defaultValue = "10",
            description = "length of the measurement (${DEFAULT-VALUE})")
    private double seconds;

    Target target() {
        Optional<Target.Tls> tls =
                Optional.ofNullable(trustedCa)
                        .map(ca ->
                                new Target.Tls(
                                        ca,
                                        Optional.ofNullable(certificate),
                                        Optional.ofNullable(key)));
        return new Target(endpoints, tls);
    }

    Connections connect() {
        return Connections.open(target(), connections);
    }

    KeyGenerator keyGenerator() {
        return new KeyGenerator(prefix, keys, valueBytes);
    }

    Pace pace() {
        return rate > 0 ? new Pace.OpenLoop(rate, inFlight) : new Pace.ClosedLoop(inFlight);
    }

    Phases phases() {
        return new Phases(seconds(warmUpSeconds), seconds(seconds));
    }

    /// Measures a load, prints the result, and returns the exit status.
    int measure(String operations, Load load) throws InterruptedException {
        return MeasurementText.print(operations, new LoadDriver(load, pace(), phases()).run());
    }

    static Duration seconds(double seconds) {
        return Duration.ofNanos((long) (seconds * 1e9));
    }
}
