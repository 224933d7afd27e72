package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.MessageText;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.bench.verify.store.LeaseFact.Kind;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks that no lease ended before the time that its client was promised, and that all its keys
/// ended with it in one revision.
final class LeaseCheck {
    private final RecordedHistory history;
    private final FirstSeenTimes firstSeen;
    private final Map<Long, List<LeaseFact>> facts;
    private final Set<Long> ended = new HashSet<>();
    private final List<GuaranteeViolation> violations = new ArrayList<>();

    LeaseCheck(RecordedHistory history, FirstSeenTimes firstSeen) {
        this.history = history;
        this.firstSeen = firstSeen;
        this.facts =
                history.all(LeaseFact.class).stream()
                        .collect(Collectors.groupingBy(LeaseFact::lease));
    }

    /// Whether the revision is the end of a lease, or the key of a lock.
    static boolean isMadeByStore(Commit commit) {
        Event first = commit.events().getFirst();
        ByteString key = first.getKv().getKey();
        return KeyLayout.isLockKey(key)
                || KeyLayout.isCandidateKey(key)
                || (first.getType() == Event.EventType.DELETE
                        && KeySpan.ofPrefix(KeyLayout.LEASED).contains(key));
    }

    /// The lease that the first key of a commit had before it; 0 for none.
    static long leaseBefore(Commit commit, RecordedHistory history) {
        ByteString key = commit.events().getFirst().getKv().getKey();
        return history.at(commit.revision() - 1, key).map(KeyValue::getLease).orElse(0L);
    }

    List<GuaranteeViolation> run() {
        for (Commit commit : history.changes()) {
            if (commit.events().getFirst().getType() == Event.EventType.PUT) {
                checkPut(commit);
            } else if (isMadeByStore(commit)
                    && !KeyLayout.isCandidateKey(commit.events().getFirst().getKv().getKey())) {
                checkEnd(commit);
            }
        }
        history.all(LeaseFact.class).forEach(this::checkAnswer);
        return violations;
    }

    private void checkPut(Commit commit) {
        long id = commit.events().getFirst().getKv().getLease();
        if (ended.contains(id)
                || facts(id, Kind.REVOKED).anyMatch(each -> each.revision() < commit.revision())) {
            report(commit.receivedNanos(), id, "had ended before " + MessageText.of(commit));
        }
    }

    private void checkEnd(Commit commit) {
        long seen = firstSeen.firstNanos(commit.revision());
        long id = leaseBefore(commit, history);
        Set<ByteString> deleted =
                commit.events().stream()
                        .map(event -> event.getKv().getKey())
                        .collect(Collectors.toSet());
        if (id == 0 || !deleted.equals(keysOf(id, commit.revision() - 1))) {
            report(seen, id, "had other keys than those of " + MessageText.of(commit));
            return;
        }
        ended.add(id);
        checkNotEarly(seen, id, "lost its keys at revision " + commit.revision() + ",");
    }

    private void checkAnswer(LeaseFact fact) {
        if (fact.kind() == Kind.GONE) {
            checkNotEarly(fact.nanos(), fact.lease(), "was reported gone");
        } else if (fact.kind() == Kind.REVOKED
                && !keysOf(fact.lease(), fact.revision()).isEmpty()) {
            report(fact.nanos(), fact.lease(), "kept keys after its revocation");
        } else if (fact.kind() == Kind.GRANTED && facts(fact.lease(), Kind.GRANTED).count() > 1) {
            report(fact.nanos(), fact.lease(), "was granted twice");
        }
    }

    /// A lease without a promise comes from a snapshot, and may end at any time.
    private void checkNotEarly(long nanos, long id, String end) {
        long early =
                facts(id, Kind.PROMISED)
                        .mapToLong(each -> each.nanos() - nanos)
                        .reduce(0, Math::max);
        if (early > 0 && facts(id, Kind.RELEASED).allMatch(each -> nanos - each.nanos() < 0)) {
            report(nanos, id, "%s %d ms before its TTL expired".formatted(end, early / 1_000_000));
        }
    }

    private Stream<LeaseFact> facts(long lease, Kind kind) {
        return facts.getOrDefault(lease, List.of()).stream().filter(each -> each.kind() == kind);
    }

    private Set<ByteString> keysOf(long lease, long revision) {
        return history.at(revision, KeySpan.ALL).stream()
                .filter(kv -> kv.getLease() == lease)
                .map(KeyValue::getKey)
                .collect(Collectors.toSet());
    }

    private void report(long nanos, long lease, String text) {
        violations.add(Guarantee.LEASES.broken(nanos, "lease %d %s", lease, text));
    }
}
