package io.leme.bench.stages;

import io.leme.bench.cost.ProcessorProfiler;
import io.leme.bench.micro.ApplyPutBenchmark;
import io.leme.bench.micro.EnvelopeCodecBenchmark;
import io.leme.bench.micro.GatewayBenchmark;
import io.leme.bench.micro.KeyBenchmark;
import io.leme.bench.micro.LogWriteBenchmark;
import io.leme.bench.micro.MachinePutBenchmark;
import io.leme.bench.micro.PodWriteBenchmark;
import io.leme.bench.micro.RequestParseBenchmark;
import io.leme.bench.micro.SweepBenchmark;
import io.leme.bench.micro.WatchCacheBenchmark;
import io.leme.bench.micro.WatchDeliveryBenchmark;
import io.leme.bench.micro.WatchFanOutBenchmark;
import io.leme.bench.micro.WatchMatchBenchmark;
import java.util.Locale;
import java.util.regex.Pattern;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/// The stages of a write and its event, in the order of their path. Result files use their names.
public enum PathStage {
    DECODE(PodWriteBenchmark.class, "decode", "decodes a pod from protobuf"),
    UPDATE(PodWriteBenchmark.class, "update", "defaults, tracks fields, validates"),
    PATCH(PodWriteBenchmark.class, "patch", "does both for a patch instead"),
    ENCODE(PodWriteBenchmark.class, "encode", "encodes the pod for storage"),
    KEY_PUT(KeyBenchmark.class, "grpcPut", "forwards the put of a key instead"),
    KEY_REST_PUT(KeyBenchmark.class, "restPut", "does that for REST, with all filters"),
    KEY_PORT(MachinePutBenchmark.class, "put", "serve a put of 256 B, with TLS and HTTP/2"),
    KEY_MEMBERS(MachinePutBenchmark.class, "put", "replicate, apply and store it"),
    KEY_JVM(MachinePutBenchmark.class, "put", "compile, and collect garbage"),
    PARSE(RequestParseBenchmark.class, "parse", "parses and checks the put"),
    ENVELOPE(EnvelopeCodecBenchmark.class, "encode", "encodes it for the log"),
    LOG(LogWriteBenchmark.class, "write", "writes and syncs the entry"),
    APPLY(ApplyPutBenchmark.class, "put", "decodes and applies the entry"),
    SWEEP(SweepBenchmark.class, "sweep", "removes the replaced version"),
    MATCH(WatchMatchBenchmark.class, "change", "encodes for 1 of 100,000 watchers"),
    FAN_OUT(WatchFanOutBenchmark.class, "change", "encodes for 100 watchers instead"),
    CACHE(WatchCacheBenchmark.class, "receive", "updates the watch cache"),
    DELIVER(WatchDeliveryBenchmark.class, "deliver", "encodes the event for a client");

    private static final String VALUE_BYTES = "3000";
    private static final int SWEPT_VERSIONS = 10_000;

    private final Class<?> benchmark;
    private final String method;
    private final String work;

    PathStage(Class<?> benchmark, String method, String work) {
        this.benchmark = benchmark;
        this.method = method;
        this.work = work;
    }

    /// Selects the benchmark with one value of each parameter.
    ChainedOptionsBuilder options() {
        ChainedOptionsBuilder options =
                new OptionsBuilder()
                        .include(Pattern.quote(benchmark.getName() + "." + method) + "$")
                        .param("valueBytes", isPartOfKeyPut() ? "256" : VALUE_BYTES);
        return switch (this) {
            case DECODE, UPDATE, PATCH, ENCODE, PARSE, CACHE, DELIVER -> options;
            case KEY_PUT, KEY_REST_PUT, KEY_PORT, KEY_MEMBERS, KEY_JVM -> options;
            case ENVELOPE -> options.operationsPerInvocation(1);
            case LOG -> options.param("entryBytes", VALUE_BYTES).param("zeros", "OF_SMALL");
            case APPLY -> options.operationsPerInvocation(1).param("stamping", "TIME_AND_AUTHOR");
            case SWEEP -> options.operationsPerInvocation(SWEPT_VERSIONS);
            case MATCH -> options.param("watchers", "100000").param("watched", "KEY");
            case FAN_OUT -> options.param("watchers", "100").param("burst", "64");
        };
    }

    /// Whether it is one of the stages that make up the put of a key. One run of three machines
    /// measures them all, in processor time.
    public boolean isPartOfKeyPut() {
        return benchmark == MachinePutBenchmark.class;
    }

    static PathStage of(ProcessorProfiler.Part part) {
        return switch (part) {
            case PORT -> KEY_PORT;
            case MEMBERS -> KEY_MEMBERS;
            case JVM -> KEY_JVM;
        };
    }

    boolean isInGateway() {
        return GatewayBenchmark.class.isAssignableFrom(benchmark)
                || benchmark == KeyBenchmark.class;
    }

    public String description() {
        return (isPartOfKeyPut() ? "machines " : isInGateway() ? "gateway " : "store ") + work;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
