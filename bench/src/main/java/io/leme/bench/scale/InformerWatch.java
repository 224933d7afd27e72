package io.leme.bench.scale;

import io.leme.testbed.http.MessageScanner;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.http.ResponseHandler;
import io.leme.testbed.http.ScanningHandler;
import java.util.concurrent.CompletableFuture;

/// A watch as an informer keeps it: when the server ends it, it goes on from the last version.
final class InformerWatch {
    /// Longer than a run, so that the server has no reason to end a watch.
    private static final int TIMEOUT_SECONDS = 86_400;

    /// An informer never gives up, but a run has to end.
    private static final int MAX_RETRIES = 60;

    private final ClientLoop loop;
    private final Transport connection;
    private final String collection;

    /// Ends with the number of initial events.
    private final CompletableFuture<Integer> synced = new CompletableFuture<>();

    private int initialEvents;
    private long version;
    private int retries;
    private boolean stopped;

    /// The connection of a watch.
    interface Transport {
        void send(OutgoingRequest request, ResponseHandler handler);

        boolean isOpen();
    }

    /// @param collection path with a query, which may be empty
    private InformerWatch(ClientLoop loop, Transport connection, String collection) {
        this.loop = loop;
        this.connection = connection;
        this.collection = collection;
    }

    /// Begins with the objects that exist, as a streaming list.
    static InformerWatch withInitialEvents(
            ClientLoop loop, Transport connection, String path, String fieldSelector) {
        var watch =
                new InformerWatch(loop, connection, path + "?fieldSelector=" + fieldSelector + "&");
        watch.open();
        return watch;
    }

    /// Begins after the version of a list.
    static InformerWatch after(ClientLoop loop, Transport connection, String path, String version) {
        var watch = new InformerWatch(loop, connection, path + "?");
        watch.version = Long.parseLong(version);
        watch.synced.complete(0);
        watch.open();
        return watch;
    }

    /// Ends when the initial events have arrived, and fails unless there are so many.
    CompletableFuture<Void> synced(int expected) {
        return synced.thenAccept(count -> {
            if (count != expected) {
                throw new CallFailure(
                        "watch: wrong initial events",
                        "%d instead of %d at %s".formatted(count, expected, this));
            }
        });
    }

    void expectAdded(String name, long writeNanos) {
        loop.observations().expect(this, "ADDED " + name, writeNanos);
    }

    /// @param written the response to the write
    void expectModified(ObjectHead written, long writeNanos) {
        loop.observations().expect(this, modified(written), writeNanos);
    }

    void expectDeleted(String name, long writeNanos) {
        loop.observations().expect(this, "DELETED " + name, writeNanos);
    }

    /// To be called before its connection is closed on purpose.
    void stop() {
        stopped = true;
    }

    private static String modified(ObjectHead object) {
        return "MODIFIED " + object.name() + " " + object.version();
    }

    private void open() {
        if (stopped) {
            return;
        }
        initialEvents = 0;
        String start =
                synced.isDone()
                        ? "resourceVersion=" + version
                        : "sendInitialEvents=true&resourceVersionMatch=NotOlderThan";
        String path =
                collection
                        + "watch=true&allowWatchBookmarks=true&timeoutSeconds="
                        + TIMEOUT_SECONDS
                        + "&"
                        + start;
        connection.send(OutgoingRequest.get(path), new EventStream());
    }

    private void accept(ObjectHead event) {
        if (stopped) {
            return;
        }
        switch (event.eventType()) {
            case "ERROR" -> giveUp("an error event, as for a version that is too old", "");
            case "BOOKMARK" -> {
                version = Math.max(version, Long.parseLong(event.version()));
                synced.complete(initialEvents);
            }
            default -> {
                if (synced.isDone()) {
                    acceptChange(event);
                } else {
                    initialEvents++;
                }
            }
        }
    }

    private void acceptChange(ObjectHead event) {
        long next = Long.parseLong(event.version());
        if (next <= version) {
            giveUp("an event is repeated or out of order", next + " after " + version);
            return;
        }
        version = next;
        retries = 0;
        String change =
                event.eventType().equals("MODIFIED")
                        ? modified(event)
                        : event.eventType() + " " + event.name();
        loop.observations().received(this, change, System.nanoTime());
    }

    private void giveUp(String how, String detail) {
        if (stopped) {
            return;
        }
        stopped = true;
        var failure = new CallFailure("watch: " + how, (detail + " at " + this).strip());
        if (!synced.completeExceptionally(failure)) {
            loop.observations().failed(failure);
        }
    }

    @Override
    public String toString() {
        return collection.substring(0, collection.length() - 1);
    }

    private final class EventStream extends ScanningHandler {
        EventStream() {
            super(MessageScanner.ofWatch(InformerWatch.this::accept));
        }

        @Override
        public void ended(int status) {

            if (status == 200) {
                resume();
            } else if (status == 429 && retries++ < MAX_RETRIES) {
                loop.observations().refused();
                loop.retry(InformerWatch.this::open);
            } else if (status == 403 && !synced.isDone() && retries++ < MAX_RETRIES) {
                // The Node authorizer may not know yet of the pod that uses the object.
                loop.observations().forbiddenAtFirst();
                loop.retry(InformerWatch.this::open);
            } else {
                giveUp("status " + status, excerpt());
            }
        }

        @Override
        public void failed(Throwable cause) {
            if (connection.isOpen()) {
                resume();
            } else {
                giveUp("the connection was closed", "");
            }
        }

        private void resume() {
            if (scanner().isMalformed()) {
                giveUp("the response is not protobuf", excerpt());
            } else if (!stopped) {
                loop.observations().watchEnded();
                loop.retry(InformerWatch.this::open);
            }
        }
    }
}
