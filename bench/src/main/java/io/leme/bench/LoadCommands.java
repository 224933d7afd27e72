package io.leme.bench;

import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.http.WatchStreams;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Target;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/// The commands that send load to a running store.
record LoadCommands(CommandLine line) implements BenchCommand {
    int put() throws InterruptedException {
        try (Connections connections = connect()) {
            return measure("puts", Loads.put(connections, keyGenerator()));
        }
    }

    int range() throws InterruptedException {
        int keys = line.number("--range-keys");
        boolean serializable = line.isOn("--serializable");
        try (Connections connections = connect()) {
            return measure("ranges", Loads.range(connections, keyGenerator(), keys, serializable));
        }
    }

    int watch() throws InterruptedException {
        try (Connections connections = connect()) {
            var request = WatchStreams.ofPrefix(keyGenerator()).build();
            try (var streams =
                    WatchStreams.watch(connections, line.number("--watchers"), _ -> request)) {
                streams.measure(phases());
                Load puts = Loads.stampedPut(connections, keyGenerator());
                Optional<String> failure =
                        new LoadDriver(puts, pace(), phases()).run().firstFailure();
                Measurement events = streams.measurement();
                return print("events", failure.map(events::withFailure).orElse(events));
            }
        }
    }

    Target target() {
        return new Target(
                line.list("--endpoints", URI::create),
                line.path("--cacert")
                        .map(ca -> new Target.Tls(ca, line.path("--cert"), line.path("--key"))));
    }

    private Connections connect() {
        return Connections.open(target(), line.number("--connections"));
    }

    KeyGenerator keyGenerator() {
        return new KeyGenerator(
                line.text("--prefix"), line.number("--keys"), line.number("--value-bytes"));
    }

    Pace pace() {
        double rate = line.decimal("--rate");
        int inFlight = line.number("--in-flight");
        return rate > 0 ? new Pace.OpenLoop(rate, inFlight) : new Pace.ClosedLoop(inFlight);
    }

    private int measure(String operations, Load load) throws InterruptedException {
        return print(operations, new LoadDriver(load, pace(), phases()).run());
    }

    /// @return the exit status: 1 if requests have failed
    private static int print(String operations, Measurement measurement) {
        System.out.printf(
                Locale.ROOT,
                "%,.0f %s/s over %.0f s%n",
                measurement.perSecond(),
                operations,
                measurement.seconds());
        System.out.printf(
                Locale.ROOT,
                "latency ms: p50 %.3f, p90 %.3f, p99 %.3f, p99.9 %.3f, max %.3f%n",
                measurement.latencyMillis(50),
                measurement.latencyMillis(90),
                measurement.latencyMillis(99),
                measurement.latencyMillis(99.9),
                measurement.latencyMillis(100));
        measurement.failureText().ifPresent(System.out::println);
        return measurement.failures() == 0 ? 0 : 1;
    }
}
