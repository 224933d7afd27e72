package io.leme.gateway.keys.space;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.gateway.storage.SpaceWatches;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import io.leme.wire.space.Space;
import io.leme.wire.space.SpaceStream;
import io.leme.wire.space.SpaceWatcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The Watch stream of the store that serves an [OpenCall]. The gateway confines its requests to
/// the namespace, and the store makes its responses those that the client gets.
///
/// The stream is read only as fast as responses are taken, so the events of a slow client stay in
/// the store. What waits here is charged to the memory of requests. If that is full, the stream
/// ends, and can be resumed.
///
/// Threads: one sends, one takes, and the store's delivers. Any may close it. The store is never
/// called with the lock of this object, because it may deliver on the calling thread.
public final class KeyWatchStream implements AutoCloseable {
    /// The store is asked for a further response while less than this waits.
    private static final int QUEUE_BYTES = 64 * 1024;

    /// The objects around a response.
    private static final int RESPONSE_BYTES = 64;

    private final OpenCall call;
    private final Reservation memory;
    private final SpaceWatches.Call store;

    private List<byte[]> queue = new ArrayList<>();
    private long queuedBytes;

    /// The size of the responses that were taken last. They count until the next are taken.
    private long takenBytes;

    private long chargedBytes;
    private boolean closed;

    /// Whether [#confirmNamespace] has yet to run; only the sending thread has it.
    private boolean unconfirmed;

    /// Whether the stream pauses after the next response, because its namespace is not confirmed.
    private boolean stopsAtNext;

    private volatile boolean started;
    private volatile boolean storeWentBack;
    private volatile @Nullable RuntimeException failure;

    KeyWatchStream(OpenCall call, ResponseHeader header, boolean confirmed) {
        SpaceContext context = call.keys().context();
        var space =
                Space.newBuilder()
                        .setPrefix(call.keys().translation().layout().space())
                        .setStream(
                                SpaceStream.newBuilder()
                                        .setClusterId(header.getClusterId())
                                        .setMemberId(header.getMemberId())
                                        .setMaxResponseBytes(
                                                context.store().memory().totalBytes() / 16));
        this.call = call;
        this.unconfirmed = !confirmed;
        this.stopsAtNext = !confirmed;
        this.memory = call.newReservation();
        this.store = context.watches().open(space.build().toByteArray(), new Responses());
        store.requestResponse();
    }

    /// How a watcher ends whose revisions the store has lost.
    public static ApiException goneBack() {
        return ApiErrors.expired("the store has gone back; list the keys again");
    }

    /// @return false if the stream has failed before its start, or the time is over
    boolean awaitStart(WaitLimit limit) throws InterruptedException {
        while (!started && failure == null && !limit.isOver()) {
            call.await(limit.left());
        }
        call.check();
        return started;
    }

    /// Checks once with a linearizable read that the namespace exists, because a lagging member may
    /// not have applied its deletion. Before this check the stream delivers only its first
    /// response, which has no events.
    public void confirmNamespace() {
        if (unconfirmed) {
            unconfirmed = false;
            long _ = call.confirmNamespace();
            store.requestResponse();
        }
    }

    /// @param request of the namespace, without unknown fields
    public void send(WatchRequest request) throws InterruptedException {
        store.send(
                request.hasCreateRequest()
                        ? stored(request.getCreateRequest())
                        : request.toByteArray());
    }

    private byte[] stored(WatchCreateRequest local) {
        NamespaceKeys keys = call.keys();
        SpaceLayout layout = keys.translation().layout();
        ByteString key = local.getKey().isEmpty() ? SpaceLayout.NO_END : local.getKey();
        WatchCreateRequest.Builder stored =
                local.toBuilder()
                        .setKey(layout.stored(key))
                        .setRangeEnd(layout.storedEnd(local.getRangeEnd()));
        try {
            stored.mergeFrom(bounds(local.getStartRevision()).toByteArray());
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException(impossible);
        }
        return WatchRequest.newBuilder().setCreateRequest(stored).build().toByteArray();
    }

    /// A watcher may resume from history that its caller can't read, if it missed nothing there.
    private SpaceWatcher bounds(long start) {
        NamespaceKeys keys = call.keys();
        // etcd lets a watcher start in the future. After a rewind, such a revision is a lost one.
        if (storeWentBack && start > 1 && start > keys.revision() + 1) {
            throw goneBack();
        }
        long shown =
                keys.isReadable(start, call.caller())
                        ? 0
                        : keys.context().oldestRevision().getAsLong();
        var bounds = SpaceWatcher.newBuilder().setFirstShownRevision(shown);
        if (start > 1) {
            bounds.setFirstRevision(keys.guard().firstWatchable(start));
        }
        return bounds.build();
    }

    /// Why no further response will come: a [StoreException] or an [ApiException]. The call is
    /// woken for it.
    public Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    /// Throws the [#failure], if there is one.
    void check() {
        RuntimeException ended = failure;
        if (ended != null) {
            throw ended;
        }
    }

    /// The responses that have arrived; the call is woken for the next. Those that were taken
    /// before must need no more memory.
    public List<byte[]> take() {
        List<byte[]> taken;
        boolean paused;
        synchronized (this) {
            taken = queue;
            paused = queuedBytes >= QUEUE_BYTES;
            queue = new ArrayList<>();
            takenBytes = queuedBytes;
            queuedBytes = 0;
            if (chargedBytes > 0 && taken.isEmpty()) {
                chargedBytes = 0;
                memory.clientResponded();
                memory.settle(0);
            } else if (chargedBytes > 0) {
                memory.clientProgressed();
            }
        }
        if (paused) {
            store.requestResponse();
        }
        return taken;
    }

    /// Whether a further [#take] would release memory.
    public synchronized boolean holdsMemory() {
        return chargedBytes > 0;
    }

    /// Like [#take], for a caller that has a thread and needs the contents.
    ///
    /// @return empty after the time, after a [#failure], and sometimes for no reason
    /// @throws ApiException if the store has refused a watcher
    public List<WatchResponse> await(Duration longest) throws InterruptedException {
        List<byte[]> taken = take();
        if (taken.isEmpty() && failure == null) {
            call.await(longest);
            taken = take();
        }
        call.check();
        List<WatchResponse> responses = new ArrayList<>();
        for (byte[] each : taken) {
            try {
                responses.add(WatchResponse.parseFrom(each));
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("the store has sent no watch response", e);
            }
            if (responses.getLast().getCreated() && responses.getLast().getCanceled()) {
                throw ApiErrors.tooManyRequests(
                        "the store has refused the watcher: "
                                + responses.getLast().getCancelReason(),
                        1);
            }
        }
        return responses;
    }

    /// Waits for the first response of a stream that is not confirmed yet, to a request for a
    /// watcher.
    public WatchResponse awaitCreated() throws InterruptedException {
        List<WatchResponse> responses = List.of();
        while (responses.isEmpty()) {
            check();
            responses = await(Duration.ofNanos(Long.MAX_VALUE));
        }
        return responses.getFirst();
    }

    /// Drops the responses that wait. Those on their way to a stalled client stay charged.
    void cancel() {
        synchronized (this) {
            closed = true;
            queue = new ArrayList<>();
            queuedBytes = 0;
        }
        store.cancel();
    }

    @Override
    public void close() {
        cancel();
        synchronized (this) {
            chargedBytes = 0;
            memory.close();
        }
    }

    private final class Responses implements SpaceWatches.Listener {
        @Override
        public void onStart(int rewinds) {
            storeWentBack = rewinds > 0;
            if (call.continuesAfter(rewinds)) {
                started = true;
                call.wake();
            } else {
                synchronized (KeyWatchStream.this) {
                    closed = true;
                }
                // Failing takes the lock of the call, whose holder may be waiting for this thread.
                Thread.startVirtualThread(() -> call.fail(goneBack()));
            }
        }

        @Override
        public void onResponse(byte[] response) {
            boolean paused;
            synchronized (KeyWatchStream.this) {
                if (closed) {
                    return;
                }
                queuedBytes += RESPONSE_BYTES + response.length;
                paused = queuedBytes >= QUEUE_BYTES;
                if (!charge(queuedBytes + takenBytes + (paused ? store.bufferBytes() : 0))) {
                    closed = true;
                    Thread.startVirtualThread(this::endForMemory);
                    return;
                }
                queue.add(response);
                paused |= stopsAtNext;
                stopsAtNext = false;
            }
            call.wake();
            if (!paused) {
                store.requestResponse();
            }
        }

        private boolean charge(long bytes) {
            if (bytes <= Math.max(OpenCall.BYTES, chargedBytes)) {
                return true;
            }
            if (!memory.tryCharge(bytes - chargedBytes)) {
                return false;
            }
            if (chargedBytes == 0) {
                memory.awaitClient();
            }
            chargedBytes = bytes;
            return true;
        }

        /// Waits for room before the client is told, because that disconnects stalled clients.
        private void endForMemory() {
            cancel();
            ApiException busy =
                    ApiErrors.tooManyRequests(
                            "the gateway has no memory for the next events now", 1);
            try (Reservation room = call.newReservation()) {
                room.chargeLarge(0);
            } catch (ApiException stillFull) {
                busy.addSuppressed(stillFull);
            }
            failure = busy;
            call.wake();
        }

        /// Passes on only the store's own refusals. A broken connection would be shown as the lack
        /// of a leader, upon which etcd's clients may give up.
        @Override
        public void onEnd(RuntimeException end) {
            failure =
                    end instanceof StoreException known
                                    && known.family() == ErrorFamily.NOT_NOW
                                    && known.text().startsWith("etcdserver: ")
                            ? known
                            : ApiErrors.retryLater("the store has ended the stream; resume it");
            call.wake();
        }
    }
}
