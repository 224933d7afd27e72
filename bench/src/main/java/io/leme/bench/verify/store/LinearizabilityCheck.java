package io.leme.bench.verify.store;

import io.leme.bench.verify.PromiseViolation;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks that each answered request took effect at the revision of its response, between its
/// invocation and its return, and that each other revision has a cause: one request that has
/// failed, or a lease or a lock, which [LeaseCheck] verifies.
///
/// A serializable read may be old, but has to show the keys of its revision.
final class LinearizabilityCheck {
    private final History history;
    private final RecordedKeySpace keys;
    private final Sightings sightings;
    private final Set<Long> explained = new HashSet<>();
    private final List<PromiseViolation> violations = new ArrayList<>();

    LinearizabilityCheck(History history, RecordedKeySpace keys, Sightings sightings) {
        this.history = history;
        this.keys = keys;
        this.sightings = sightings;
    }

    List<PromiseViolation> run() {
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
                                    Promise.LINEARIZABILITY.broken(
                                            call.returned(), text + ": " + call)));
        }
        for (Commit commit : history.commits()) {
            if (!explained.contains(commit.revision())
                    && !LeaseCheck.isMadeByStore(commit)
                    && !failed.takeCauseOf(commit, sightings.firstNanos(commit.revision()))) {
                violations.add(
                        Promise.LINEARIZABILITY.broken(
                                commit.receivedNanos(),
                                "no request explains, or one took effect twice: "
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
        if (!serializable && sightings.wasSeenBefore(before + 1, call.invoked())) {
            long millis = (call.invoked() - sightings.firstNanos(before + 1)) / 1_000_000;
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
}
