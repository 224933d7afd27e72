package io.leme.store.rpc.top;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.leme.common.top.KeyGrouping;
import io.leme.common.top.RowLimit;
import io.leme.common.top.SpaceUsage;
import io.leme.common.top.Traffic;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.service.Caller;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.service.space.SpaceScans;
import io.leme.wire.top.TopGrpc;
import io.leme.wire.top.TopOrder;
import io.leme.wire.top.TopRequest;
import io.leme.wire.top.TopResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The service `lemepb.Top`. Any user may call it. A row is shown if the caller may read its whole
/// prefix when the answer is built, and a total if that holds for the requested prefix.
public final class TopService extends TopGrpc.TopImplBase {
    private final ClusterTraffic traffic;
    private final SpaceScans space;
    private final CallerAuthenticator callers;
    private final ResponseHeaderFactory headers;

    private record Query(KeyGrouping grouping, RowLimit limit, boolean pairs) {
        static Query of(TopRequest request) {
            int depth = request.getDepth() == 0 ? KeyGrouping.DEFAULT_DEPTH : request.getDepth();
            int rows = request.getLimit() == 0 ? RowLimit.DEFAULT_ROWS : request.getLimit();
            return new Query(
                    new KeyGrouping(TopMessages.text(request.getPrefix()), depth),
                    new RowLimit(rows, request.getOrder() == TopOrder.TOP_ORDER_BYTES),
                    request.getPairs());
        }
    }

    public TopService(
            ClusterTraffic traffic,
            SpaceScans space,
            CallerAuthenticator callers,
            ResponseHeaderFactory headers) {
        this.traffic = traffic;
        this.space = space;
        this.callers = callers;
        this.headers = headers;
    }

    @Override
    public void top(TopRequest request, StreamObserver<TopResponse> observer) {
        Caller caller;
        Query query;
        try {
            caller = CallerCredentials.caller(callers);
            caller.requireUser();
            query = Query.of(request);
        } catch (StoreErrorException refused) {
            observer.onError(Responder.error(refused));
            return;
        } catch (IllegalArgumentException invalid) {
            observer.onError(
                    Status.INVALID_ARGUMENT.withDescription(invalid.getMessage()).asException());
            return;
        }
        Responder.send(traffic.read(query.grouping), sum -> answer(query, sum, caller), observer);
    }

    private TopResponse answer(Query query, ClusterTraffic.Sum sum, Caller caller) {
        Traffic rates = sum.traffic();
        Optional<SpaceUsage> usage = space.read(query.grouping);
        if (!mayRead(caller, query.grouping.prefix())) {
            Map<String, Boolean> decided = new HashMap<>();
            Predicate<String> visible =
                    prefix -> decided.computeIfAbsent(prefix, _ -> mayRead(caller, prefix));
            rates = rates.map(ranking -> ranking.restrictedTo(visible));
            usage = usage.map(all -> all.restrictedTo(visible));
        }
        TopResponse.Builder response =
                TopMessages.response(rates.map(all -> all.limitedTo(query.limit)), query.pairs);
        usage.ifPresent(all -> response.setSpace(TopMessages.message(all.limitedTo(query.limit))));
        return response.setHeader(headers.current()).addAllMissingMembers(sum.missing()).build();
    }

    /// The row of a method needs the right to read all keys.
    ///
    /// @throws StoreErrorException when the caller's token is outdated, so that it is renewed
    static boolean mayRead(Caller caller, String row) {
        String prefix = row.startsWith(CallLoad.KEYLESS) ? "" : row;
        try {
            caller.requireRead(
                    Range.of(KeyInterval.ofPrefix(Bytes.wrap(KeyGrouping.bytes(prefix)))));
            return true;
        } catch (StoreErrorException refused) {
            if (refused.error() != StoreError.PERMISSION_DENIED_ERROR) {
                throw refused;
            }
            return false;
        }
    }
}
