package io.leme.testbed.http;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A watch as an informer keeps it: when the server ends it, it goes on from its last version. It
/// fails for good where an informer would have to list again, and would thus miss events. It ends
/// with its caller.
///
/// Threads: any.
public final class ApiWatch {
    /// Longer than a run, so that the server has no reason to end a watch.
    private static final String QUERY =
            "watch=true&allowWatchBookmarks=true&timeoutSeconds=2592000&";

    /// An informer never gives up, but a run has to end.
    private static final int MAX_RETRIES = 60;

    private static final Executor LATER = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    private final ApiCaller caller;
    private final int slot;
    private final OutgoingRequest list;
    private final Listener listener;
    private final CompletableFuture<Integer> synced = new CompletableFuture<>();
    private String start = "";
    private int initialEvents;
    private long version;
    private int retries;
    private boolean failed;

    /// Is called on the event loop of the connection.
    public interface Listener {
        /// An event after the initial ones, other than a bookmark.
        void changed(ApiWatch watch, ObjectHead event);

        /// The server has ended the watch or broken it off, and it is opened again.
        void ended();

        /// The server has answered 429, or 403 to a new watch, and it is opened again.
        default void refused(int status) {}

        void failed(String problem);
    }

    /// @param list selects the objects, and their encoding
    public ApiWatch(ApiCaller caller, int slot, OutgoingRequest list, Listener listener) {
        this.caller = caller;
        this.slot = slot;
        this.list = list;
        this.listener = listener;
    }

    /// Begins after the version of a list or a write.
    public synchronized ApiWatch startAfter(long listed) {
        version = listed;
        synced.complete(0);
        open();
        return this;
    }

    /// Begins with the objects that exist, as a streaming list.
    ///
    /// @param notOlderThan a resource version; empty for the current one
    public synchronized ApiWatch startWithObjects(String notOlderThan) {
        start =
                "sendInitialEvents=true&resourceVersionMatch=NotOlderThan&resourceVersion="
                        + notOlderThan;
        open();
        return this;
    }

    /// Waits for the bookmark after the initial events, and returns their number.
    public int awaitObjects() throws IOException, InterruptedException {
        try {
            return synced.get(ApiCaller.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("watch: no end of the initial events: " + this, e);
        }
    }

    private synchronized void open() {
        initialEvents = 0;
        String query = QUERY + (synced.isDone() ? "resourceVersion=" + version : start);
        var reader = new WatchReader(list.prefersProtobuf(), this::accept, this::resume);
        caller.start(slot, list.withQuery(query), reader);
    }

    private synchronized void accept(ObjectHead event) {
        if (failed) {
            return;
        }
        if (event.eventType().equals("ERROR") || event.version().isEmpty()) {
            fail("an error event: " + event.name());
            return;
        }
        long next = Long.parseLong(event.version());
        retries = 0;
        if (event.eventType().equals("BOOKMARK")) {
            version = Math.max(version, next);
            synced.complete(initialEvents);
        } else if (!synced.isDone()) {
            initialEvents++;
        } else if (next <= version) {
            fail("an event is repeated or out of order: " + next + " after " + version);
        } else {
            version = next;
            listener.changed(this, event);
        }
    }

    private synchronized void resume(ApiResponse response) {
        if (failed || caller.isClosed()) {
            return;
        }
        int status = response.status();
        // The Node authorizer may not know yet of the pod that uses the object.
        boolean refused = status == 429 || (status == 403 && !synced.isDone());
        boolean ended = status == 200 || (status == 0 && caller.canSend(slot));
        if (!(refused || ended) || ++retries > MAX_RETRIES) {
            fail(response.toString());
        } else if (refused) {
            listener.refused(status);
            LATER.execute(this::open);
        } else {
            listener.ended();
            (retries == 1 ? (Executor) Runnable::run : LATER).execute(this::open);
        }
    }

    private void fail(String how) {
        failed = true;
        String problem = "watch: " + how + " at " + this;
        if (!synced.completeExceptionally(new IOException(problem))) {
            listener.failed(problem);
        }
    }

    @Override
    public String toString() {
        return list.path();
    }
}
