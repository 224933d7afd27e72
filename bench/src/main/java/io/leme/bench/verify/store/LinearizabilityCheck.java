package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.MessageText;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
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
    private final RecordedHistory history;
    private final FirstSeenTimes firstSeen;
    private final Set<Long> explained = new HashSet<>();

    // The requests whose outcome is unknown. Each may explain one revision.
    private final Map<ByteString, KvCall> failedByValue = new HashMap<>();
    private final List<KvCall> failedDeletions = new ArrayList<>();
    private final Set<KvCall> taken = Collections.newSetFromMap(new IdentityHashMap<>());

    private final List<GuaranteeViolation> violations = new ArrayList<>();

    LinearizabilityCheck(RecordedHistory history, FirstSeenTimes firstSeen) {
        this.history = history;
        this.firstSeen = firstSeen;
    }

    List<GuaranteeViolation> run() {
        for (KvCall call : history.all(KvCall.class)) {
            Optional<TxnResponse> response = call.outcome().value();
            if (response.isEmpty() && !call.isRefused()) {
                addFailed(call);
            }
            response.map(answer -> problem(call, answer))
                    .orElseGet(() -> problemOfError(call))
                    .ifPresent(text -> report(call.returned(), text, call));
        }
        for (Commit commit : history.changes()) {
            if (!explained.contains(commit.revision())
                    && !LeaseCheck.isMadeByStore(commit)
                    && !takeCauseOf(commit)) {
                String text = "no matching request, or a request was applied twice";
                report(commit.receivedNanos(), text, commit);
            }
        }
        return violations;
    }

    private Optional<String> problem(KvCall call, TxnResponse response) {
        long revision = response.getHeader().getRevision();
        boolean wrote = Transactions.hasWritten(response);
        long before = wrote ? revision - 1 : revision;
        boolean serializable = call.range().filter(RangeRequest::getSerializable).isPresent();
        if (revision > history.lastRevision()) {
            return Optional.of("the history ends before the revision of this response");
        }
        if (before < history.baseRevision()) {
            // The model lacks the revisions before the base, which a new member passes through.
            return serializable ? Optional.empty() : Optional.of("older than the first read");
        }
        TxnModel.Effect effect = effectOf(call, before);
        if (wrote
                && (!explained.add(revision)
                        || !effect.events().equals(history.commit(revision).events()))) {
            Commit other = history.commit(revision);
            return Optional.of("the history has another write, " + MessageText.of(other));
        }
        if (!call.reported(effect.response())
                .equals(call.reported(Transactions.withoutHeaders(response)))) {
            return Optional.of("expected {" + MessageText.of(effect.response()) + "}");
        }
        long nextSeen = firstSeen.firstNanos(before + 1);
        if (!serializable && nextSeen < call.invoked()) {
            long millis = (call.invoked() - nextSeen) / 1_000_000;
            return Optional.of(
                    "revision %d was seen %d ms before this request was sent"
                            .formatted(before + 1, millis));
        }
        return Optional.empty();
    }

    /// Clients ask only for revisions that they have seen.
    private Optional<String> problemOfError(KvCall call) {
        return call.range()
                .filter(range ->
                        call.outcome().failedWith("has been compacted")
                                ? history.compactedBy(call.returned()) <= range.getRevision()
                                : call.outcome().failedWith("future revision")
                                        && !range.getSerializable())
                .map(_ -> "this revision exists");
    }

    private TxnModel.Effect effectOf(KvCall call, long before) {
        return TxnModel.run(call.request(), history, before);
    }

    private void addFailed(KvCall call) {
        List<RequestOp> requests = Transactions.requests(call.request()).toList();
        requests.stream()
                .filter(RequestOp::hasRequestPut)
                .forEach(op -> failedByValue.put(op.getRequestPut().getValue(), call));
        if (requests.stream().allMatch(RequestOp::hasRequestDeleteRange)) {
            failedDeletions.add(call);
        }
    }

    /// Takes a failed request that was sent before the commit was first seen, and that makes its
    /// events.
    ///
    /// A write that puts is found by its value, which is unique. Two deletions that could explain
    /// the same revision have the same keys, so the earlier one can be taken without a search.
    private boolean takeCauseOf(Commit commit) {
        long seen = firstSeen.firstNanos(commit.revision());
        long before = commit.revision() - 1;
        Stream<KvCall> candidates =
                commit.events().stream()
                        .filter(event -> event.getType() == Event.EventType.PUT)
                        .findFirst()
                        .map(put -> Stream.ofNullable(failedByValue.get(put.getKv().getValue())))
                        .orElseGet(failedDeletions::stream);
        return candidates
                .filter(call -> !taken.contains(call) && call.invoked() - seen < 0)
                .filter(call -> commit.events().equals(effectOf(call, before).events()))
                .min(Comparator.comparingLong(KvCall::invoked))
                .map(taken::add)
                .orElse(false);
    }

    private void report(long nanos, String text, Object subject) {
        violations.add(Guarantee.LINEARIZABILITY.broken(nanos, "%s: %s", text, subject));
    }
}
