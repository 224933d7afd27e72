package io.leme.gateway.keys.space;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.common.recipe.LockQueue;
import io.leme.common.recipe.RecipeKeys;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.meta.status.ApiException;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/// The keys of a namespace for the locks and elections of one caller. Each step is an ordinary
/// operation, so quotas and the guard of the namespace hold.
///
/// @param headers gives the header of a response at a revision
public record CallerKeys(NamespaceKeys keys, KeyCaller caller, LongFunction<ResponseHeader> headers)
        implements RecipeKeys {
    /// Between two attempts while the store is away.
    private static final Duration PAUSE = Duration.ofMillis(500);

    /// Admits the wait of a key. If that is refused, the call leaves the queue.
    public OpenCall open(LockQueue.Ticket ticket) {
        try {
            OpenCall call = keys.open(caller);
            call.outlastOutages();
            return call;
        } catch (StoreException | ApiException refused) {
            ticket.leave();
            throw refused;
        }
    }

    /// The steps of an open call, which are repeated while the store is away.
    public Wait during(OpenCall call, Duration timeout) {
        return new CallWait(this, call, new WaitLimit(timeout));
    }

    @Override
    public RangeResponse range(RangeRequest request) {
        RangeResponse response = keys.range(request, caller);
        return response.toBuilder()
                .setHeader(headers.apply(response.getHeader().getRevision()))
                .build();
    }

    @Override
    public TxnResponse txn(TxnRequest request) {
        NamespaceKeys.Result result = keys.run(Operations.of(request), caller);
        return result.response().getResponseTxn().toBuilder()
                .setHeader(headers.apply(result.revision()))
                .build();
    }

    /// Calls the store directly, because this key space may be closed before the store is back.
    @Override
    public void cleanUp(TxnRequest request) {
        RequestOp stored =
                keys.translation().stored(Operations.of(request), keys.leases().attachable());
        Author author = caller.author();
        keys.leases()
                .cleanup()
                .untilDone(
                        "leave the queue of a lock",
                        () ->
                                keys.context()
                                        .store()
                                        .write(
                                                KVGrpc.getTxnMethod(),
                                                stored.getRequestTxn(),
                                                author));
    }

    @Override
    public long grant(LeaseGrantRequest request) {
        return keys.leases().grant(request, caller).getID();
    }

    @Override
    public long timeToLive(LeaseTimeToLiveRequest request) {
        return keys.leases().timeToLive(request).getTTL();
    }

    @Override
    public boolean isAbandoned() {
        var abandoned = new AtomicBoolean();
        // The task runs at once if the request has ended.
        caller.exchange().request().abandoned().accept(() -> abandoned.set(true));
        return abandoned.get();
    }

    @Override
    public RuntimeException failure(String text) {
        return KeyErrors.rejected(ErrorCode.UNKNOWN, text);
    }

    private record CallWait(CallerKeys of, OpenCall call, WaitLimit limit) implements Wait {
        @Override
        public boolean isOver() {
            return limit.isOver();
        }

        /// Any step may take the lock, and the rights may have ended during an outage.
        @Override
        public TxnResponse step(TxnRequest request) {
            while (true) {
                call.check();
                try {
                    of.caller.confirm();
                    return of.txn(request);
                } catch (StoreException | ApiException failure) {
                    pauseAfter(failure);
                }
            }
        }

        @Override
        public void watch(List<WatchCreateRequest> watchers, Predicate<WatchResponse> isLast) {
            try (KeyWatchStream stream = call.watch(of.headers.apply(0))) {
                for (WatchCreateRequest each : watchers) {
                    stream.send(WatchRequest.newBuilder().setCreateRequest(each).build());
                }
                boolean last = false;
                while (!last && !isOver()) {
                    stream.check();
                    last = stream.await(limit.left()).stream().anyMatch(isLast);
                }
            } catch (StoreException | ApiException failure) {
                pauseAfter(failure);
            } catch (InterruptedException _) {
                throw KeyErrors.interrupted();
            }
        }

        private void pauseAfter(RuntimeException failure) {
            if (isOver() || !Cleanup.isPassing(failure)) {
                throw failure;
            }
            try {
                call.await(PAUSE);
            } catch (InterruptedException _) {
                throw KeyErrors.interrupted();
            }
        }
    }
}
