package io.leme.bench.verify.store;

import io.grpc.Status.Code;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.MemberWatchStream.Delivery;
import io.leme.bench.verify.recording.MemberWatchStream.WatchRecord;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.bench.verify.recording.RecordedHistory.Compaction;
import io.leme.bench.verify.store.LeaseFact.Kind;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Writes a history by hand. Each step takes place after the one before it has ended, and the store
/// begins empty at revision 1.
final class HistoryScript {
    private final List<Record> observations = new ArrayList<>();
    private long now;

    static TxnRequest put(String key, String value, long lease) {
        var put =
                PutRequest.newBuilder()
                        .setKey(KeyLayout.bytes(key))
                        .setValue(KeyLayout.bytes(value));
        return Transactions.of(RequestOp.newBuilder().setRequestPut(put.setLease(lease)));
    }

    static TxnRequest delete(KeySpan span) {
        var deletion = DeleteRangeRequest.newBuilder().setKey(span.key()).setRangeEnd(span.end());
        return Transactions.of(RequestOp.newBuilder().setRequestDeleteRange(deletion));
    }

    static TxnRequest range(RangeRequest.Builder range) {
        return Transactions.of(RequestOp.newBuilder().setRequestRange(range));
    }

    /// The store executes a request, without a client that knows of it.
    TxnResponse apply(TxnRequest request) {
        TxnModel.Effect effect = effect(request, revision());
        if (!effect.events().isEmpty()) {
            observations.add(new Commit(revision() + 1, effect.events(), ++now));
        }
        return effect.response().toBuilder().setHeader(header(revision())).build();
    }

    /// An object or another namespace takes a revision.
    void gap() {
        observations.add(new Commit(revision() + 1, List.of(), ++now));
    }

    void call(TxnRequest request) {
        long invoked = ++now;
        var answer = new CallOutcome.Answered<>(apply(request));
        observations.add(new KvCall("m1", invoked, ++now, request, answer));
    }

    /// A read that is answered from an earlier revision.
    void readAt(long revision, TxnRequest request) {
        TxnResponse old = effect(request, revision).response();
        answer(request, old.toBuilder().setHeader(header(revision)).build());
    }

    void answer(TxnRequest request, TxnResponse response) {
        observations.add(
                new KvCall("m1", ++now, ++now, request, new CallOutcome.Answered<>(response)));
    }

    void fail(TxnRequest request, String error) {
        observations.add(
                new KvCall(
                        "m1",
                        ++now,
                        ++now,
                        request,
                        new CallOutcome.Failed<>(Code.UNKNOWN, error)));
    }

    void callOverRest(TxnRequest request) {
        long invoked = ++now;
        var answer = new CallOutcome.Answered<>(RestMessages.reported(request, apply(request)));
        observations.add(new KvCall("g1", invoked, ++now, request, answer, true));
    }

    void failOverRest(TxnRequest request, Code code) {
        observations.add(
                new KvCall("g1", ++now, ++now, request, new CallOutcome.Failed<>(code, ""), true));
    }

    /// A gateway learns that the put of a value was given up.
    void abandon(String key, String value) {
        fail(put(key, value, 0), "given up");
        observations.add(new AbandonedWriteCheck.Abandonment(value, ++now));
    }

    void sendToStore(String value) {
        observations.add(new AbandonedWriteCheck.Departure(value, ++now));
    }

    void pass(Duration time) {
        now += time.toNanos();
    }

    /// The client of a lease is told that it holds a lock, with a fencing token.
    void grantTenure(String key, long lease, long token) {
        pass(Duration.ofNanos(5));
        observations.add(new TenureCheck.Tenure(KeyLayout.bytes(key), lease, token, true, ++now));
    }

    void seeLeader(String key, long token, String value, long earlierToken) {
        observations.add(
                new TenureCheck.Sighting(
                        KeyLayout.bytes(key), token, KeyLayout.bytes(value), ++now, earlierToken));
    }

    void compact(long revision) {
        observations.add(new Compaction(revision, ++now, false));
    }

    /// A watch of all keys from revision 2.
    void watch(WatchResponse... responses) {
        var request =
                WatchCreateRequest.newBuilder()
                        .setKey(KeySpan.ALL.key())
                        .setRangeEnd(KeySpan.ALL.end());
        List<Delivery> deliveries =
                Stream.concat(
                                Stream.of(WatchResponse.newBuilder().setCreated(true).build()),
                                Stream.of(responses))
                        .map(response -> new Delivery(++now, response))
                        .toList();
        observations.add(new WatchRecord("m1", request.setStartRevision(2).build(), deliveries));
    }

    WatchResponse events(long revision) {
        return WatchResponse.newBuilder().addAllEvents(history().commit(revision).events()).build();
    }

    static WatchResponse progress(long revision) {
        return WatchResponse.newBuilder().setHeader(header(revision)).build();
    }

    /// @param steps for which the lease is promised from now
    void lease(long id, long steps) {
        observations.add(new LeaseFact(id, Kind.PROMISED, now + steps));
    }

    /// @param revision of a revocation
    void leaseFact(long id, Kind kind, long revision) {
        observations.add(new LeaseFact(id, kind, ++now, revision));
    }

    RecordedHistory history() {
        RangeResponse empty = RangeResponse.newBuilder().setHeader(header(1)).build();
        return new RecordedHistory(empty, observations);
    }

    private TxnModel.Effect effect(TxnRequest request, long revision) {
        return TxnModel.run(request, history(), revision);
    }

    private long revision() {
        return history().lastRevision();
    }

    static ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }
}
