package io.leme.bench.gateway;

import io.leme.testbed.http.MessageScanner;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.http.ResponseHandler;
import io.leme.testbed.http.ScanningHandler;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// A watch that is opened again from its last version whenever it ends, as an informer's is.
///
/// It fails for good where an informer would have to list again, and would thus miss events.
///
/// Threads: one writes at a time, the event loop of the current request; any may read.
final class ResumingWatch {
    /// An informer asks for five to ten minutes. A watch that ends for this reason would be
    /// counted.
    private static final Duration TIMEOUT = Duration.ofDays(1);

    private final String collection;
    private final AtomicLong changes = new AtomicLong();
    private final AtomicLong ends = new AtomicLong();
    private volatile long version;
    private volatile Optional<String> failure = Optional.empty();

    /// @param collection the path of the objects
    /// @param version after which the watch starts
    ResumingWatch(String collection, long version) {
        this.collection = collection;
        this.version = version;
    }

    /// The request that continues after the last event.
    OutgoingRequest request() {
        return OutgoingRequest.protobufGet(
                collection
                        + "?watch=true&allowWatchBookmarks=true&timeoutSeconds="
                        + TIMEOUT.toSeconds()
                        + "&resourceVersion="
                        + version);
    }

    /// @param orderly completed when the response has ended: with false if its connection or its
    ///   stream was broken off
    ResponseHandler response(CompletableFuture<Boolean> orderly) {
        return new ScanningHandler(MessageScanner.ofWatch(this::accept)) {
            @Override
            public void part(ByteBuf piece) {
                super.part(piece);
                if (scanner().isMalformed()) {
                    error("an event can't be read");
                }
            }

            @Override
            public void ended(int status) {
                if (status != 200) {
                    failure = Optional.of("the server answered " + status);
                }
                ends.incrementAndGet();
                orderly.complete(true);
            }

            @Override
            public void failed(Throwable cause) {
                ends.incrementAndGet();
                orderly.complete(false);
            }
        };
    }

    private void accept(ObjectHead event) {
        if (event.eventType().equals("ERROR") || event.version().isEmpty()) {
            error(event.eventType() + ": " + event.name());
            return;
        }
        long resourceVersion = Long.parseLong(event.version());
        if (!event.eventType().equals("BOOKMARK")) {
            if (resourceVersion <= version) {
                error("version " + resourceVersion + " came after " + version);
            }
            changes.incrementAndGet();
        }
        version = resourceVersion;
    }

    void error(String text) {
        if (failure.isEmpty()) {
            failure = Optional.of(text);
        }
    }

    long changes() {
        return changes.get();
    }

    long ends() {
        return ends.get();
    }

    Optional<String> failure() {
        return failure;
    }
}
