package io.leme.gateway.keys.space;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.gateway.storage.SpaceWatches;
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

    /// Responses that [#awaitFirst] has taken; only the taking thread has them.
    private List<WatchResponse> early = List.of();

    private List<byte[]> queue = new ArrayList<>();
    private long queuedBytes;

    /// Of the responses that were taken last, which are on their way until the next are taken.
    private long takenBytes;

    private long chargedBytes;
    private boolean closed;
    private volatile @Nullable RuntimeException failure;

    KeyWatchStream(OpenCall call, ResponseHeader header) {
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
        this.memory = call.newReservation();
        this.store = context.watches().open(space.build().toByteArray(), new Responses());
        store.requestResponse();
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
        long start = local.getStartRevision();
        if (keys.isLost(start)) {
            throw RewindWatch.expired();
        }
        // A watcher may resume from history that its caller can't read, if it missed nothing there.
        var bounds =
                SpaceWatcher.newBuilder()
                        .setFirstRevision(start > 1 ? keys.guard().firstWatchable(start) : 0)
                        .setFirstShownRevision(
                                keys.isReadable(start, call.caller())
                                        ? 0
                                        : keys.context().oldestRevision().getAsLong());
        SpaceLayout layout = keys.translation().layout();
        ByteString key = local.getKey().isEmpty() ? SpaceLayout.NO_END : local.getKey();
        WatchCreateRequest.Builder stored =
                local.toBuilder()
                        .setKey(layout.stored(key))
                        .setRangeEnd(layout.storedEnd(local.getRangeEnd()));
        try {
            stored.mergeFrom(bounds.build().toByteArray());
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException(impossible);
        }
        return WatchRequest.newBuilder().setCreateRequest(stored).build().toByteArray();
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
        if (!early.isEmpty()) {
            List<WatchResponse> responses = early;
            early = List.of();
            return responses;
        }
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

    /// Waits for a response, and leaves it to [#awaitCreated].
    ///
    /// @return false if the stream has failed before
    boolean awaitFirst() throws InterruptedException {
        while (early.isEmpty() && failure == null) {
            early = await(Duration.ofNanos(Long.MAX_VALUE));
        }
        return !early.isEmpty();
    }

    /// Waits for the response to the only request so far, which creates a watcher.
    public WatchResponse awaitCreated() throws InterruptedException {
        if (!awaitFirst()) {
            check();
        }
        WatchResponse created = early.getFirst();
        early = early.subList(1, early.size());
        return created;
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

        /// Any other failure would be shown as the lack of a leader, upon which etcd's clients may
        /// give up.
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
