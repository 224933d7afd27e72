package io.leme.store.rpc.kv;

import io.grpc.Context;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.leme.store.base.BytePool;
import io.leme.store.base.Bytes;
import io.leme.store.base.StoreBudget;
import io.leme.store.command.LimitedSpace;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.Requester;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.rpc.call.BlockingCall;
import io.leme.store.rpc.call.BlockingSender;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.convert.RequestChecks;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.store.rpc.convert.ResponseConverter;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.rpc.limit.ConnectionShare;
import io.leme.store.rpc.telemetry.CurrentStages;
import io.leme.store.service.Caller;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.service.KeyValueOperations;
import io.leme.store.watch.TenantSpace;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.space.SpaceRange;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The methods of etcd's KV service that only read: Range and RangeStream. Keys and values are
/// encoded as they come from storage. Objects of generated classes would cost more than reading and
/// sending, when there are ten thousand keys.
public final class RangeHandler {
    /// The target size of a RangeStream message: etcd's default limit for a request.
    private static final int STREAM_MESSAGE_BYTES = 1_572_864;

    private final RequestChecks checks;
    private final KeyValueOperations keyValues;
    private final CallerAuthenticator callers;
    private final ResponseHeaderFactory headers;
    private final EventLoopReads eventLoopReads;
    private final CurrentStages current;
    private final BooleanSupplier responseMemoryFull;

    private final Requester.Source requesters;
    private final Function<Bytes, TenantSpace> tenantSpaces;
    private final ChunkPool chunks = ChunkPool.sizedForHeap();
    private final BytePool heapRanges = new BytePool(StoreBudget.ofHeap().rangeBytes());

    /// The key spaces' shares of `heapRanges`, by the hash of their prefix.
    private final List<BytePool.Share> spaceShares =
            Stream.generate(heapRanges::newShare).limit(1024).toList();

    public RangeHandler(
            RequestChecks checks,
            KeyValueOperations keyValues,
            CallerAuthenticator callers,
            ResponseHeaderFactory headers,
            EventLoopReads eventLoopReads,
            CurrentStages current,
            BooleanSupplier responseMemoryFull,
            Requester.Source requesters,
            Function<Bytes, TenantSpace> tenantSpaces) {
        this.requesters = requesters;
        this.tenantSpaces = tenantSpaces;
        this.checks = checks;
        this.keyValues = keyValues;
        this.callers = callers;
        this.headers = headers;
        this.eventLoopReads = eventLoopReads;
        this.current = current;
        this.responseMemoryFull = responseMemoryFull;
    }

    /// The memory for responses that are built on the heap, which other reads share.
    public BytePool heapRanges() {
        return heapRanges;
    }

    List<ServerMethodDefinition<?, ?>> methods() {
        return List.of(
                ServerMethodDefinition.create(
                        BufferedRangeResponse.method(
                                KVGrpc.getRangeMethod(), BufferedRangeResponse.BYTES),
                        ServerCalls.asyncUnaryCall(this::range)),
                ServerMethodDefinition.create(
                        BufferedRangeResponse.method(
                                KVGrpc.getRangeStreamMethod(), BufferedRangeResponse.PIECE),
                        ServerCalls.asyncServerStreamingCall(this::rangeStream)));
    }

    private void range(RangeRequest request, StreamObserver<InputStream> observer) {
        Caller caller;
        try {
            caller = check(request);
        } catch (StoreErrorException invalid) {
            observer.onError(Responder.error(invalid));
            return;
        }
        Range range = RequestConverter.range(request);
        BooleanSupplier full = ConnectionShare.responsesFull(responseMemoryFull);
        boolean inProcess = LoopbackServer.isCurrentCallInProcess();
        if (inProcess && request.getUnknownFields().hasField(SpaceRange.RELAYED_FIELD_NUMBER)) {
            Responder.end(
                    relay(range, request.getSerializable(), caller, observer), observer, current);
        } else if (isReadWhileSent(request) && !inProcess) {
            Responder.end(
                    keyValues.range(
                            range,
                            request.getSerializable(),
                            caller,
                            view -> sendWhileReading(view, sink -> sink, range, full, observer)),
                    observer,
                    current);
        } else if (isReadWhileSent(request)) {
            Responder.send(
                    readMetered(range, request.getSerializable(), caller),
                    KVGrpc.getRangeMethod()::streamResponse,
                    observer,
                    current);
        } else {
            Responder.send(
                    read(range, request.getSerializable(), caller, full),
                    BufferedRangeResponse::whole,
                    observer,
                    current);
        }
    }

    /// Whether the keys are read while the response is sent, which needs a transport that drains a
    /// message when it gets it.
    public static boolean isReadWhileSent(RangeRequest request) {
        return !request.getRangeEnd().isEmpty() && !request.getCountOnly();
    }

    private CompletableFuture<BufferedRangeResponse> read(
            Range range, boolean serializable, Caller caller, BooleanSupplier full) {
        KeyValueOperations.ReadBatcher batch = eventLoopReads.ofCurrentLoop();
        return batch != null && !serializable && KeyValueOperations.isShort(range)
                ? batch.range(range, caller, view -> buffered(view, range, full))
                : keyValues.range(range, serializable, caller, view -> buffered(view, range, full));
    }

    /// Reads many keys for a client in this process. Their memory is reserved until the call ends.
    /// A gateway charges the response for a key space to its own memory as it gets it. So such a
    /// range needs none here if it is the only one.
    private CompletableFuture<RangeResponse> readMetered(
            Range range, boolean serializable, Caller caller) {
        Function<ReadView, RangeResponse> beside = metered(range, claimUntilCallEnds(), heapRanges);
        if (requesters.current("").space() == null) {
            return keyValues.range(range, serializable, caller, beside);
        }
        var own = new BytePool(MemoryLimit.RESULT_BYTES);
        return keyValues.range(
                range,
                serializable,
                caller,
                beside,
                metered(range, own.newShare().newClaim(), own));
    }

    private Function<ReadView, RangeResponse> metered(
            Range range, BytePool.Claim claim, BytePool pool) {
        return view -> {
            var keys = new RangeResponseBuilder();
            try {
                Result.Ranged rest =
                        view.range(range, new MeteredKeys(keys, claim, pool.limitBytes()));
                return keys.build(headers.at(rest.revision()), rest);
            } catch (StoreErrorException refused) {
                claim.close();
                throw refused;
            }
        };
    }

    private BytePool.Claim claimUntilCallEnds() {
        LimitedSpace space = requesters.current("").space();
        BytePool.Share share =
                space == null
                        ? ConnectionShare.of(heapRanges)
                        : spaceShares.get(
                                Math.floorMod(space.prefix().hashCode(), spaceShares.size()));
        BytePool.Claim claim = share.newClaim();
        Context.current().addListener(_ -> claim.close(), Runnable::run);
        return claim;
    }

    private UnaryOperator<KeySink> meteredUntilCallEnds() {
        BytePool.Claim claim = claimUntilCallEnds();
        return sink -> new MeteredKeys(sink, claim, heapRanges.limitBytes());
    }

    /// Sends keys of the call's space as its tenant sees them. The gateway charges them to its own
    /// memory as it gets them, and cancels the call if that is full.
    private CompletableFuture<?> relay(
            Range range,
            boolean serializable,
            Caller caller,
            StreamObserver<InputStream> observer) {
        LimitedSpace named = requesters.current("").space();
        TenantSpace space = named == null ? null : tenantSpaces.apply(named.prefix());
        if (space == null || !space.covers(range.range())) {
            return CompletableFuture.failedFuture(
                    new StoreErrorException(StoreError.INVALID_SPACE));
        }
        BooleanSupplier cancelled = Context.current()::isCancelled;
        return keyValues.range(
                range,
                serializable,
                caller,
                view ->
                        sendWhileReading(
                                view, sink -> space.local(view, sink), range, cancelled, observer));
    }

    /// Sends the response while it is read.
    private ReadView sendWhileReading(
            ReadView view,
            UnaryOperator<KeySink> translation,
            Range range,
            BooleanSupplier full,
            StreamObserver<InputStream> observer) {
        view.requireReadable(range.revision());
        LazyRangeResponse response =
                new LazyRangeResponse(
                        headers.at(view.revision()),
                        sink -> view.range(range, translation.apply(sink)),
                        full);
        observer.onNext(response);
        response.requireWhole();
        return view;
    }

    private BufferedRangeResponse buffered(ReadView view, Range range, BooleanSupplier full) {
        EncodedKeyValues keys = new EncodedKeyValues(chunks);
        return response(view.range(range, keys), keys, full);
    }

    private BufferedRangeResponse response(
            Result.Ranged ranged, EncodedKeyValues keys, BooleanSupplier full) {
        if (keys.bytes() > BytePool.SMALL_BYTES && full.getAsBoolean()) {
            keys.release();
            throw new StoreErrorException(
                    keys.count() > 1
                            ? StoreError.NO_ROOM_FOR_ANSWER
                            : StoreError.TOO_MANY_REQUESTS);
        }
        RangeResponse.Builder rest =
                RangeResponse.newBuilder()
                        .setHeader(headers.at(ranged.revision()))
                        .setMore(ranged.more())
                        .setCount(ranged.count());
        return new BufferedRangeResponse(rest.build(), keys);
    }

    private void rangeStream(RangeRequest request, StreamObserver<BufferedRangeResponse> observer) {
        Caller caller;
        try {
            caller = check(request);
            requireStreamable(request);
        } catch (StoreErrorException invalid) {
            observer.onError(Responder.error(invalid));
            return;
        } catch (StatusException unsupported) {
            observer.onError(unsupported);
            return;
        }
        RangeStreamSender pieces =
                new RangeStreamSender(
                        keyValues,
                        RequestConverter.range(request),
                        request.getSerializable(),
                        caller,
                        new RangeStreamSender.Output(
                                new BlockingSender<>(observer),
                                observer,
                                headers,
                                chunks,
                                STREAM_MESSAGE_BYTES,
                                meteredUntilCallEnds(),
                                roomForMessages()));
        BlockingCall.start(pieces, observer);
    }

    /// A message for a client in this process stays on the heap, so the largest one of the call is
    /// reserved there.
    private LongPredicate roomForMessages() {
        if (!LoopbackServer.isCurrentCallInProcess()) {
            BooleanSupplier full = ConnectionShare.responsesFull(responseMemoryFull);
            return bytes -> bytes <= BytePool.SMALL_BYTES || !full.getAsBoolean();
        }
        BytePool.Claim claim = claimUntilCallEnds();
        var largest = new AtomicLong();
        return bytes ->
                claim.tryGrow(Math.max(0, bytes - largest.getAndAccumulate(bytes, Math::max)));
    }

    private Caller check(RangeRequest request) {
        checks.check(request);
        return CallerCredentials.caller(callers);
    }

    private static void requireStreamable(RangeRequest request) throws StatusException {
        if (isSorted(request) || isFiltered(request)) {
            String what = isSorted(request) ? "custom sort orders" : "revision filters";
            throw Status.UNIMPLEMENTED
                    .withDescription("RangeStream does not support " + what)
                    .asException();
        }
    }

    /// A target without an order does not count, as in etcd, although it sorts.
    private static boolean isSorted(RangeRequest request) {
        return request.getSortOrder() == RangeRequest.SortOrder.DESCEND
                || (request.getSortOrder() == RangeRequest.SortOrder.ASCEND
                        && request.getSortTarget() != RangeRequest.SortTarget.KEY);
    }

    private static boolean isFiltered(RangeRequest request) {
        return request.getMinModRevision() != 0
                || request.getMaxModRevision() != 0
                || request.getMinCreateRevision() != 0
                || request.getMaxCreateRevision() != 0;
    }

    /// Collects the keys of a range for a client in this process, which gets the message itself. So
    /// a large value stays in the array into which it was read.
    static final class RangeResponseBuilder implements KeySink {
        private final RangeResponse.Builder response = RangeResponse.newBuilder();

        @Override
        public void take(
                Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
            add(new VersionedKeyValue(key, Bytes.from(value), create, mod, version, lease));
        }

        @Override
        public void take(Bytes key, StoredVersion version) {
            add(version.toKeyValue(key));
        }

        private void add(VersionedKeyValue kv) {
            response.addKvs(ResponseConverter.keyValue(kv));
        }

        RangeResponse build(ResponseHeader header, Result.Ranged rest) {
            return response.setHeader(header).setMore(rest.more()).setCount(rest.count()).build();
        }
    }

    /// Reserves memory for the keys of a range that is built on the heap, and ends the range when
    /// there is none. The first key always passes, so a client that asks for fewer keys makes
    /// progress.
    static final class MeteredKeys implements KeySink {
        /// Less than this is not reserved, because few threads read at the same time.
        private static final int STEP_BYTES = 512 << 10;

        private final KeySink target;
        private final BytePool.Claim claim;
        private final long maxBytes;
        private long bytes;
        private long reservedBytes;

        MeteredKeys(KeySink target, BytePool.Claim claim, long maxBytes) {
            this.target = target;
            this.claim = claim;
            this.maxBytes = maxBytes;
        }

        @Override
        public void take(
                Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
            reserve(key, value.remaining());
            target.take(key, value, create, mod, version, lease);
        }

        @Override
        public void take(Bytes key, StoredVersion version) {
            reserve(key, version.valueBytes());
            target.take(key, version);
        }

        private void reserve(Bytes key, int valueBytes) {
            boolean first = bytes == 0;
            bytes += MemoryLimit.ofRead(key, valueBytes);
            if (!first && bytes - reservedBytes >= STEP_BYTES) {
                if (bytes > maxBytes || !claim.tryGrow(bytes - reservedBytes)) {
                    throw new StoreErrorException(StoreError.NO_ROOM_FOR_ANSWER);
                }
                reservedBytes = bytes;
            }
        }
    }
}
