package io.leme.gateway.keys.store;

import io.grpc.MethodDescriptor;
import io.leme.client.LemeClient;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.GrpcKv;
import io.leme.client.grpc.channel.CallKind;
import io.leme.client.grpc.channel.ResponseLimit;
import io.leme.client.grpc.channel.TxnBatcher;
import io.leme.client.grpc.channel.UnaryCalls;
import io.leme.client.grpc.stream.GrpcWatches;
import io.leme.client.kv.Author;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.Watcher;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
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

    private static final String NO_ROOM = "not enough memory for the response";

    private final LemeClient client;
    private final UnaryCalls calls;
    private final TxnBatcher batcher;
    private final boolean writable;
    private final WorkGate gate;
    private final MemoryBudget memory;

    public KeyCalls(LemeClient client, boolean writable, WorkGate gate, MemoryBudget memory) {
        this.client = client;
        this.calls = ((GrpcKv) client.kv()).calls();
        this.batcher = new TxnBatcher(calls, Thread::startVirtualThread);
        this.writable = writable;
        this.gate = gate;
        this.memory = memory;
    }

    public LemeClient client() {
        return client;
    }

    public boolean isWritable() {
        return writable;
    }

    public MemoryBudget memory() {
        return memory;
    }

    /// Starts a watcher that fails rather than joining a revision that the heap has no room for.
    public Watcher watch(io.leme.client.watch.WatchRequest request, WatchListener listener) {
        return ((GrpcWatches) client.watches())
                .watch(request.withOwnStream(true), listener, memory.totalBytes() / 16);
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
                                : ResponseLimit.exceededBy(failure, maxBytes)
                                        .orElseThrow(() -> failure);
                request.setLimit(Math.max(1, request.getLimit() * maxBytes / bytes / 2));
            }
        }
    }

    /// Runs a transaction.
    ///
    /// @param operation the part of it that decides whether it writes and how much it returns
    public TxnResponse txn(TxnRequest request, RequestOp operation, Author author) {
        if (!Operations.isWrite(operation)) {
            return read(KVGrpc.getTxnMethod(), request);
        }
        if (!Operations.any(operation, KeyCalls::returnsKeys)) {
            requireWritable();
            return gate.write(() -> batcher.write(request, author));
        }

        int limit =
                (int)
                        Math.min(
                                Integer.MAX_VALUE,
                                Math.max(4L * KEY_VALUE_BYTES, memory.totalBytes() / 16 / COPIES));
        try {
            return write(ResponseLimit.of(KVGrpc.getTxnMethod(), limit), request, author);
        } catch (StoreException failure) {
            if (ResponseLimit.exceededBy(failure, limit).isPresent()) {
                throw new StoreException(
                        ErrorFamily.UNKNOWN_OUTCOME,
                        ErrorCode.UNKNOWN,
                        "etcdserver: the write was applied, but its response is too large");
            }
            throw failure;
        }
    }

    /// Sends a request that changes nothing. If the response is large, it reserves that much memory
    /// and sends the request again.
    public <Q, R> R read(MethodDescriptor<Q, R> method, Q request) {
        int limit = SMALL_BYTES;
        while (true) {
            try {
                return read(method, request, limit);
            } catch (StoreException failure) {
                long bytes = ResponseLimit.exceededBy(failure, limit).orElseThrow(() -> failure);
                limit = Math.clamp(bytes + bytes / 8, 0, Integer.MAX_VALUE);
                RequestMemory.requireWorkspace((long) COPIES * limit);
            }
        }
    }

    /// @throws StoreException also if the response is larger, see [ResponseLimit#exceededBy]
    public <Q, R> R read(MethodDescriptor<Q, R> method, Q request, int maxBytes) {
        return calls.await(
                ResponseLimit.of(method, maxBytes),
                request,
                CallKind.READ,
                Author.NONE,
                response -> response);
    }

    public <Q, R> R write(MethodDescriptor<Q, R> method, Q request, Author author) {
        requireWritable();
        return gate.write(
                () -> calls.await(method, request, CallKind.WRITE, author, response -> response));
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
    public void reserveForWrite(RequestOp operation, long largestBytes, long allBytes) {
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
            RequestMemory.requireWorkspace(Math.min(COPIES * bytes[0], memory.totalBytes() / 16));
        }
    }
}
