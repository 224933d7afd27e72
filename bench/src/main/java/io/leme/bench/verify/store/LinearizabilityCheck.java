package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.GuaranteeViolation;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Checks that each answered request took effect at the revision of its response, between its
/// invocation and its return, and that each other revision has a cause: one request that has
/// failed, or a lease or a lock, which [LeaseCheck] verifies.
///
/// A serializable read may be old, but has to show the keys of its revision.
final class LinearizabilityCheck {
    private final History history;
    private final RecordedKeySpace keys;
    private final FirstSeenTimes firstSeen;
    private final Set<Long> explained = new HashSet<>();
    private final List<GuaranteeViolation> violations = new ArrayList<>();

    LinearizabilityCheck(History history, RecordedKeySpace keys, FirstSeenTimes firstSeen) {
        this.history = history;
        this.keys = keys;
        this.firstSeen = firstSeen;
    }

    List<GuaranteeViolation> run() {
        var failed = new FailedWrites(keys);
        for (Call<TxnRequest, TxnResponse> call : history.kvCalls()) {
            Optional<TxnResponse> response = call.outcome().value();
            if (response.isEmpty()) {
                failed.add(call);
            }
            response.map(answer -> problem(call, answer))
                    .orElseGet(() -> problemOfError(call))
                    .ifPresent(text ->
                            violations.add(
                                    Guarantee.LINEARIZABILITY.broken(
                                            call.returned(), text + ": " + call)));
        }
        for (Commit commit : history.changes()) {
            if (!explained.contains(commit.revision())
                    && !LeaseCheck.isMadeByStore(commit)
                    && !failed.takeCauseOf(commit, firstSeen.firstNanos(commit.revision()))) {
                violations.add(
                        Guarantee.LINEARIZABILITY.broken(
                                commit.receivedNanos(),
                                "no matching request, or a request was applied twice: "
                                        + MessageText.of(commit)));
            }
        }
        return violations;
    }

    private Optional<String> problem(Call<TxnRequest, TxnResponse> call, TxnResponse response) {
        long revision = response.getHeader().getRevision();
        boolean wrote = Transactions.hasWritten(response);
        long before = wrote ? revision - 1 : revision;
        boolean serializable =
                Transactions.onlyRange(call.request())
                        .filter(RangeRequest::getSerializable)
                        .isPresent();
        if (revision > history.lastRevision()) {
            return Optional.of("the history ends before the revision of this response");
        }
        if (before < history.baseRevision()) {
            // The model lacks the revisions before the base, which a new member passes through.
            return serializable ? Optional.empty() : Optional.of("older than the first read");
        }
        TxnModel.Effect effect = TxnModel.run(call.request(), keys, before);
        if (wrote
                && (!explained.add(revision)
                        || !effect.events().equals(history.commit(revision).events()))) {
            return Optional.of(
                    "the history has another write, " + MessageText.of(history.commit(revision)));
        }
        if (!effect.response().equals(Transactions.withoutHeaders(response))) {
            return Optional.of("expected {" + MessageText.of(effect.response()) + "}");
        }
        if (!serializable && firstSeen.wasSeenBefore(before + 1, call.invoked())) {
            long millis = (call.invoked() - firstSeen.firstNanos(before + 1)) / 1_000_000;
            return Optional.of(
                    "revision %d was seen %d ms before this request was sent"
                            .formatted(before + 1, millis));
        }
        return Optional.empty();
    }

    /// Clients ask only for revisions that they have seen.
    private Optional<String> problemOfError(Call<TxnRequest, TxnResponse> call) {
        return Transactions.onlyRange(call.request())
                .filter(range ->
                        call.outcome().failedWith("has been compacted")
                                ? history.compactedBy(call.returned()) <= range.getRevision()
                                : call.outcome().failedWith("future revision")
                                        && !range.getSerializable())
                .map(_ -> "this revision exists");
    }

    /// The requests whose outcome is unknown. Each may explain one revision.
    ///
    /// A write that puts is found by its value, which is unique. Two deletions that could explain
    /// the same revision have the same keys, so the earlier one can be taken without a search.
    static final class FailedWrites {
        private final RecordedKeySpace keys;
        private final Map<ByteString, Call<TxnRequest, TxnResponse>> byValue = new HashMap<>();
        private final List<Call<TxnRequest, TxnResponse>> deletions = new ArrayList<>();
        private final Set<Call<TxnRequest, TxnResponse>> taken =
                Collections.newSetFromMap(new IdentityHashMap<>());

        FailedWrites(RecordedKeySpace keys) {
            this.keys = keys;
        }

        void add(Call<TxnRequest, TxnResponse> call) {
            List<RequestOp> requests = Transactions.requests(call.request()).toList();
            requests.stream()
                    .filter(RequestOp::hasRequestPut)
                    .forEach(op -> byValue.put(op.getRequestPut().getValue(), call));
            if (requests.stream().allMatch(RequestOp::hasRequestDeleteRange)) {
                deletions.add(call);
            }
        }

        /// Takes a request that was sent before the commit was first seen, and that makes its
        /// events.
        boolean takeCauseOf(Commit commit, long seenNanos) {
            List<Call<TxnRequest, TxnResponse>> candidates =
                    commit.events().stream()
                            .filter(event -> event.getType() == Event.EventType.PUT)
                            .findFirst()
                            .map(put ->
                                    Stream.ofNullable(byValue.get(put.getKv().getValue())).toList())
                            .orElse(deletions);
            return candidates.stream()
                    .filter(call -> !taken.contains(call) && call.invoked() - seenNanos < 0)
                    .filter(call ->
                            TxnModel.run(call.request(), keys, commit.revision() - 1)
                                    .events()
                                    .equals(commit.events()))
                    .min(Comparator.comparingLong(Call::invoked))
                    .map(taken::add)
                    .orElse(false);
        }
    }
}
