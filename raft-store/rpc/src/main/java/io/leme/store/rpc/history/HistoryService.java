package io.leme.store.rpc.history;

import static io.leme.store.rpc.call.CallerCredentials.asCaller;

import io.grpc.Context;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.leme.store.base.BytePool;
import io.leme.store.command.Range;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ChangeQuery;
import io.leme.store.mvcc.ChangeScan;
import io.leme.store.mvcc.ReadView;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.rpc.limit.ConnectionShare;
import io.leme.store.rpc.telemetry.CurrentStages;
import io.leme.store.service.Caller;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.service.KeyValueOperations;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.history.ChangesResponse;
import io.leme.wire.history.HistoryGrpc;
import io.leme.wire.history.LocateRequest;
import io.leme.wire.history.LocateResponse;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Leme's History service.
public final class HistoryService extends HistoryGrpc.HistoryImplBase {
    private final KeyValueOperations keyValues;
    private final CallerAuthenticator callers;
    private final ResponseHeaderFactory headers;
    private final CurrentStages current;
    private final BytePool heapRanges;
    private final BooleanSupplier responseMemoryFull;

    /// @param heapRanges the memory for responses that are built on the heap
    /// @param responseMemoryFull whether the responses that wait for clients fill their buffers
    public HistoryService(
            KeyValueOperations keyValues,
            CallerAuthenticator callers,
            ResponseHeaderFactory headers,
            CurrentStages current,
            BytePool heapRanges,
            BooleanSupplier responseMemoryFull) {
        this.keyValues = keyValues;
        this.callers = callers;
        this.headers = headers;
        this.current = current;
        this.heapRanges = heapRanges;
        this.responseMemoryFull = responseMemoryFull;
    }

    @Override
    public void locate(LocateRequest request, StreamObserver<LocateResponse> observer) {
        read(
                observer,
                (caller, view) -> {
                    caller.requireUser();
                    return Locations.find(request, view)
                            .setHeader(headers.at(view.revision()))
                            .build();
                });
    }

    @Override
    public void changes(ChangesRequest request, StreamObserver<ChangesResponse> observer) {
        ChangeQuery query;
        try {
            query = ChangeConverter.query(request);
        } catch (StatusException invalid) {
            observer.onError(invalid);
            return;
        }
        BytePool.Claim claim = ConnectionShare.of(heapRanges).newClaim();
        Context.current().addListener(_ -> claim.close(), Runnable::run);
        var memory = new PageMemory(claim, ConnectionShare.responsesFull(responseMemoryFull));
        read(
                observer,
                (caller, view) -> {
                    query.keys().forEach(keys -> caller.requireRead(Range.of(keys)));
                    ChangesResponse response =
                            ChangeConverter.response(ChangeScan.read(view, query, memory::hasRoom))
                                    .setHeader(headers.at(view.revision()))
                                    .setCompactRevision(Math.max(0, view.compactRevision()))
                                    .build();
                    memory.requireRoomToSend(response.getSerializedSize());
                    return response;
                });
    }

    private <RespT> void read(
            StreamObserver<RespT> observer, BiFunction<Caller, ReadView, RespT> reader) {
        var read =
                asCaller(
                        callers,
                        caller -> keyValues.read(caller, view -> reader.apply(caller, view)));
        Responder.send(read, Function.identity(), observer, current);
    }

    /// Reserves memory for a page of changes while it grows. A page ends early when there is none.
    static final class PageMemory {
        /// A page stays below the size of a small response by this much, for the change that ends
        /// it.
        private static final int STEP_BYTES = BytePool.SMALL_BYTES / 2;

        private final BytePool.Claim claim;
        private final BooleanSupplier responseMemoryFull;
        private long reservedBytes;

        PageMemory(BytePool.Claim claim, BooleanSupplier responseMemoryFull) {
            this.claim = claim;
            this.responseMemoryFull = responseMemoryFull;
        }

        /// Whether a page of so many bytes may grow.
        boolean hasRoom(long bytes) {
            if (bytes - reservedBytes < STEP_BYTES) {
                return true;
            }
            if (responseMemoryFull.getAsBoolean() || !claim.tryGrow(bytes - reservedBytes)) {
                return false;
            }
            reservedBytes = bytes;
            return true;
        }

        /// Refuses a large response while clients don't read theirs, as a range does.
        void requireRoomToSend(int responseBytes) {
            if (responseBytes > BytePool.SMALL_BYTES && responseMemoryFull.getAsBoolean()) {
                throw new StoreErrorException(StoreError.TOO_MANY_REQUESTS);
            }
        }
    }
}
