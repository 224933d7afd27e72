package io.leme.testbed.http;

import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Meter;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/// Load of HTTP requests. A request fails unless its status code is 200 or 201.
public final class ApiLoad implements Load {
    private final ApiCaller caller;
    private final RequestSource source;
    private final LongAdder bytes = new LongAdder();
    private final LongAdder successes = new LongAdder();
    private int keptBytes = ApiCaller.EXCERPT_BYTES;
    private Consumer<ApiResponse> reader = _ -> {};

    /// Creates the requests.
    public interface RequestSource {
        OutgoingRequest request(int slot, long number);
    }

    public ApiLoad(ApiCaller caller, RequestSource source) {
        this.caller = caller;
        this.source = source;
    }

    /// Passes on the beginning of each successful response, before its slot sends the next request.
    public ApiLoad reading(int wantedBytes, Consumer<ApiResponse> responses) {
        keptBytes = wantedBytes;
        reader = responses;
        return this;
    }

    /// Sends one request after the other in every slot, and measures them.
    public Measurement drive(Phases phases, Meter meter) throws InterruptedException {
        return new LoadDriver(this, new Pace.ClosedLoop(connectionCount()), phases).run(meter);
    }

    /// Like [#drive(Phases, Meter)], without a warm-up.
    public Measurement drive(Duration length) throws InterruptedException {
        return drive(Phases.of(length), Meter.NONE);
    }

    /// The requests with the numbers below `count`.
    public FixedCountRun times(long count) {
        return new FixedCountRun(count, connectionCount(), this::start);
    }

    /// Total size of the bodies of all responses so far.
    public long receivedBytes() {
        return bytes.sum();
    }

    /// The number of requests that have succeeded so far, within a measurement or not.
    public long successes() {
        return successes.sum();
    }

    /// The number of slots, because each sends one request at a time.
    @Override
    public int connectionCount() {
        return caller.slots();
    }

    @Override
    public void start(int slot, long sequence, Done done) {
        caller.send(
                slot,
                source.request(slot, sequence),
                keptBytes,
                response -> {
                    bytes.add(response.bytes());
                    if (response.status() == 200 || response.status() == 201) {
                        reader.accept(response);
                        successes.increment();
                        done.succeeded();
                    } else {
                        done.failed(
                                response.failure()
                                        .orElseGet(() -> new IOException(response.toString())));
                    }
                });
    }
}
