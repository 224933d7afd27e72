package io.leme.gateway.keys.store;

import io.grpc.MethodDescriptor;
import io.leme.client.LemeClient;
import io.leme.client.error.Await;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.gateway.storage.etcd.WireCalls;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.WorkGate;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.space.Amounts;
import io.leme.wire.space.Space;
import io.leme.wire.space.SpacesGrpc;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The calls of the store, with stored keys and lease IDs. Each response is charged to the memory
/// of the request before it is read, and each write passes the gate of resets.
///
/// Threads: any.
public final class KeyCalls {
    /// A response up to this size is read without a reservation.
    private static final int SMALL_BYTES = 64 * 1024;

    /// A response is in memory as messages of the store and of the namespace, and encoded.
    private static final int COPIES = 5;

    /// A key with the largest value that a request can have.
    private static final int KEY_VALUE_BYTES = 3 << 20;

    private static final Duration LONGEST_WAIT_FOR_QUEUE = Duration.ofSeconds(5);
    private static final Duration QUEUE_PAUSE = Duration.ofMillis(100);
    private static final String NO_ROOM = "not enough memory for the response";

    private final LemeClient client;
    private final Supplier<WireCalls> calls;
    private final boolean writable;
    private final WorkGate gate;
    private final MemoryBudget memory;
    private volatile boolean hasSpaces;

    public KeyCalls(LemeClient client, boolean writable, WorkGate gate, MemoryBudget memory) {
        this(client, constant(new WireCalls(client)), writable, gate, memory);
    }

    private KeyCalls(
            LemeClient client,
            Supplier<WireCalls> calls,
            boolean writable,
            WorkGate gate,
            MemoryBudget memory) {
        this.client = client;
        this.calls = calls;
        this.writable = writable;
        this.gate = gate;
        this.memory = memory;
    }

    private static Supplier<WireCalls> constant(WireCalls calls) {
        return () -> calls;
    }

    /// The calls for one key space. The store checks its limits, and shares itself among spaces.
    ///
    /// @param limits the present ones; must not wait
    public KeyCalls in(SpaceLayout layout, Supplier<Amounts> limits) {
        record Limited(Amounts limits, WireCalls calls) {}
        var last = new AtomicReference<@Nullable Limited>();
        Supplier<WireCalls> limited =
                () -> {
                    Amounts now = limits.get();
                    Limited known = last.get();
                    if (known == null || !known.limits().equals(now)) {
                        known =
                                new Limited(
                                        now,
                                        calls.get()
                                                .in(
                                                        Space.newBuilder()
                                                                .setPrefix(layout.space())
                                                                .setLimits(now)
                                                                .build()));
                        last.set(known);
                    }
                    return known.calls();
                };
        return new KeyCalls(client, limited, writable, gate, memory);
    }

    /// Whether the store knows key spaces. It is asked until it does, because it may be upgraded.
    ///
    /// @param root of all spaces
    public boolean hasSpaces(String root) {
        if (!hasSpaces) {
            try {
                var none = Space.newBuilder().setPrefix(new SpaceLayout(root, "").space());
                var _ = read(SpacesGrpc.getUsageMethod(), none.build());
                hasSpaces = true;
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.UNIMPLEMENTED) {
                    throw failure;
                }
            }
        }
        return hasSpaces;
    }

    public LemeClient client() {
        return client;
    }

    public MemoryBudget memory() {
        return memory;
    }

    public RangeResponse range(RangeRequest request) {
        return read(KVGrpc.getRangeMethod(), request);
    }

    /// Lowers the limit of the request until the page fits, or has one key.
    public RangeResponse page(RangeRequest.Builder request, int maxBytes) {
        while (true) {
            try {
                return read(
                        KVGrpc.getRangeMethod(),
                        request.build(),
                        request.getLimit() == 1 ? Integer.MAX_VALUE : maxBytes);
            } catch (StoreException failure) {
                // The store does not say how large a page is that it has no memory for.
                long bytes =
                        request.getLimit() > 1 && failure.text().contains(NO_ROOM)
                                ? 8L * maxBytes
                                : WireCalls.exceededBy(failure, maxBytes)
                                        .orElseThrow(() -> failure);
                request.setLimit(Math.max(1, request.getLimit() * maxBytes / bytes / 2));
            }
        }
    }

    /// Runs a transaction.
    ///
    /// @param operation the part of it that decides whether it writes and how much it returns
    public CompletableFuture<TxnResponse> txn(
            TxnRequest request, RequestOp operation, Sender sender) {
        if (!Operations.isWrite(operation)) {
            return sender.read(KVGrpc.getTxnMethod(), request);
        }
        if (!Operations.any(operation, KeyCalls::returnsKeys)) {
            return sender.write(KVGrpc.getTxnMethod(), request);
        }
        int limit =
                Math.clamp(
                        memory.totalBytes() / 16 / COPIES, 4 * KEY_VALUE_BYTES, Integer.MAX_VALUE);
        return sender.write(WireCalls.limited(KVGrpc.getTxnMethod(), limit, _ -> false), request)
                .exceptionallyCompose(failure ->
                        CompletableFuture.failedFuture(
                                KeyErrors.cause(failure) instanceof StoreException store
                                                && WireCalls.exceededBy(store, limit).isPresent()
                                        ? KeyErrors.appliedBut("its response is too large")
                                        : failure));
    }

    /// Sends a request that changes nothing. If the response is large and memory is short, or the
    /// store is another process, it reserves that much memory and sends the request again.
    public <Q, R> R read(MethodDescriptor<Q, R> method, Q request) {
        Optional<Reservation> held = RequestMemory.current();
        IntPredicate admits =
                bytes -> held.isPresent() && held.get().tryWorkspace((long) COPIES * bytes);
        int limit = SMALL_BYTES;
        while (true) {
            try {
                var limited = WireCalls.limited(method, limit, admits);
                return await(waits -> calls.get().read(limited, request, waits));
            } catch (StoreException failure) {
                long bytes = WireCalls.exceededBy(failure, limit).orElseThrow(() -> failure);
                limit = Math.clamp(bytes + bytes / 8, 0, Integer.MAX_VALUE);
                RequestMemory.requireWorkspace((long) COPIES * limit);
            }
        }
    }

    /// @throws StoreException also if the response is larger, see [WireCalls#exceededBy]
    public <Q, R> R read(MethodDescriptor<Q, R> method, Q request, int maxBytes) {
        return Await.answer(
                calls.get().read(WireCalls.limited(method, maxBytes, _ -> false), request, true));
    }

    /// Waits for room in the member's queue, which takes fewer large writes than the gateway does,
    /// because etcd's clients repeat no refused write.
    public <Q, R> R write(MethodDescriptor<Q, R> method, Q request, Author author) {
        requireWritable();
        var limit = new WaitLimit(LONGEST_WAIT_FOR_QUEUE);
        while (!Thread.currentThread().isInterrupted()) {
            try {
                return gate.write(
                        () -> await(waits -> calls.get().write(method, request, author, waits)));
            } catch (StoreException failure) {
                if (!failure.is(ErrorReason.TOO_MANY_REQUESTS) || limit.isOver()) {
                    throw failure;
                }
                LockSupport.parkNanos(QUEUE_PAUSE.toNanos());
            }
        }
        // The client has left, and may be about to write something newer.
        throw KeyErrors.cancelled();
    }

    /// Calls a member in this process directly, and through the client only if that has to wait.
    private <R> R await(Function<Boolean, CompletableFuture<R>> call) {
        try {
            if (calls.get().isDirect()) {
                return Await.answer(call.apply(false));
            }
        } catch (StoreException failure) {
            if (failure.family() != ErrorFamily.NOT_NOW
                    || failure.code() != ErrorCode.UNAVAILABLE
                    || Thread.currentThread().isInterrupted()) {
                throw failure;
            }
        }
        return Await.answer(call.apply(true));
    }

    /// For a request that has this thread.
    public Sender waiting(Author author) {
        return new Sender() {
            @Override
            public <Q, R> CompletableFuture<R> read(MethodDescriptor<Q, R> method, Q request) {
                return outcome(() -> KeyCalls.this.read(method, request));
            }

            @Override
            public <Q, R> CompletableFuture<R> write(MethodDescriptor<Q, R> method, Q request) {
                return outcome(() -> KeyCalls.this.write(method, request, author));
            }

            @Override
            public void reserve(long bytes) {
                RequestMemory.requireWorkspace(bytes);
            }

            @Override
            public boolean mayWait() {
                return true;
            }
        };
    }

    private static <R> CompletableFuture<R> outcome(Supplier<R> call) {
        try {
            return CompletableFuture.completedFuture(call.get());
        } catch (StoreException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /// For a request on an event loop, of a gateway that is never reset.
    ///
    /// @param room reserves bytes if it can at once
    /// @param lists copies the bytes of an [EncodedRange] as they arrive
    public Immediate immediate(
            Supplier<Author> author, LongPredicate room, Consumer<ByteBuffer> lists) {
        return new Immediate(author, room, lists);
    }

    /// Sends each call now or never.
    public final class Immediate implements Sender {
        private final Supplier<Author> author;
        private final LongPredicate room;
        private final Consumer<ByteBuffer> lists;
        private volatile @Nullable Future<?> last;
        private volatile boolean cancelled;

        private Immediate(Supplier<Author> author, LongPredicate room, Consumer<ByteBuffer> lists) {
            this.author = author;
            this.room = room;
            this.lists = lists;
        }

        @Override
        public <Q, R> CompletableFuture<R> read(MethodDescriptor<Q, R> method, Q request) {
            var limited =
                    WireCalls.limited(
                            method, SMALL_BYTES, bytes -> room.test((long) COPIES * bytes));
            return send(() -> calls.get().read(limited, request, false))
                    .exceptionallyCompose(failure ->
                            CompletableFuture.failedFuture(
                                    KeyErrors.cause(failure) instanceof StoreException store
                                                    && WireCalls.exceededBy(store, SMALL_BYTES)
                                                            .isPresent()
                                            ? KeyErrors.needsThread()
                                            : failure));
        }

        @Override
        public <Q, R> CompletableFuture<R> write(MethodDescriptor<Q, R> method, Q request) {
            requireWritable();
            return send(() -> calls.get().write(method, request, author.get(), false));
        }

        /// Whether the member runs in this process, which [#list] requires.
        public boolean isDirect() {
            return calls.get().isDirect();
        }

        /// Reads a range from the in-process member. Reserves as much memory as [#read], so that
        /// both have the same size limit.
        public CompletableFuture<EncodedRange> list(RangeRequest stored) {
            var method =
                    EncodedRange.method(
                            bytes -> room.test((long) COPIES * bytes), lists, this::cancel);
            return send(() ->
                            calls.get()
                                    .readDirectly(method, EncodedRange.request(stored))
                                    .orElseThrow(KeyErrors::needsThread))
                    .thenApply(response -> response.orElseThrow(KeyErrors::needsThread));
        }

        private <R> CompletableFuture<R> send(Supplier<CompletableFuture<R>> call) {
            if (cancelled) {
                return CompletableFuture.failedFuture(KeyErrors.cancelled());
            }
            CompletableFuture<R> sent = call.get();
            last = sent;
            if (cancelled) {
                sent.cancel(false);
            }
            return sent;
        }

        /// Ends the call that is under way, and sends no further one.
        public void cancel() {
            cancelled = true;
            Future<?> sent = last;
            if (sent != null && !sent.isDone()) {
                sent.cancel(false);
            }
        }

        @Override
        public void reserve(long bytes) {
            if (!room.test(bytes)) {
                throw KeyErrors.needsThread();
            }
        }

        @Override
        public boolean mayWait() {
            return false;
        }
    }

    private void requireWritable() {
        if (!writable) {
            throw ApiErrors.of(StatusReason.FORBIDDEN, "the gateway is read-only");
        }
    }

    /// Revokes a lease.
    ///
    /// @return the revision of the store
    public long revoke(long storedId, Author author) {
        var request = LeaseRevokeRequest.newBuilder().setID(storedId).build();
        return write(LeaseGrpc.getLeaseRevokeMethod(), request, author).getHeader().getRevision();
    }

    /// Revokes a lease that may have ended already.
    public void revokeIfPresent(long storedId) {
        try {
            var _ = revoke(storedId, Author.NONE);
        } catch (StoreException failure) {
            if (!failure.is(ErrorReason.LEASE_NOT_FOUND)) {
                throw failure;
            }
        }
    }

    public static boolean returnsKeys(RequestOp operation) {
        return (operation.hasRequestRange() && !operation.getRequestRange().getCountOnly())
                || operation.getRequestPut().getPrevKv()
                || operation.getRequestDeleteRange().getPrevKv();
    }

    /// Reserves memory for the keys that a write may return, because it can't be repeated with
    /// more.
    ///
    /// @param largestBytes of a key and its value
    /// @param allBytes of the namespace's keys and values
    public void reserveForWrite(
            RequestOp operation, long largestBytes, long allBytes, Sender sender) {
        long[] bytes = {0};
        Operations.forEach(
                operation,
                each -> {
                    RangeRequest range = each.getRequestRange();
                    boolean many =
                            !each.getRequestDeleteRange().getRangeEnd().isEmpty()
                                    || (!range.getRangeEnd().isEmpty() && range.getLimit() != 1);
                    if (returnsKeys(each)) {
                        bytes[0] += many ? allBytes : largestBytes;
                    }
                });
        if (bytes[0] > SMALL_BYTES) {
            sender.reserve(Math.min(COPIES * bytes[0], memory.totalBytes() / 16));
        }
    }
}
