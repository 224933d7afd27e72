package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.GuaranteeViolation;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Checks that no lease ended before the time that its client was promised, and that all its keys
/// ended with it in one revision.
final class LeaseCheck {
    private final History history;
    private final RecordedKeySpace keys;
    private final FirstSeenTimes firstSeen;
    private final Map<Long, LeaseLife> leases;
    private final Set<Long> ended = new HashSet<>();
    private final List<GuaranteeViolation> violations = new ArrayList<>();

    LeaseCheck(History history, RecordedKeySpace keys, FirstSeenTimes firstSeen) {
        this.history = history;
        this.keys = keys;
        this.firstSeen = firstSeen;
        this.leases =
                history.leases().stream()
                        .collect(Collectors.toMap(LeaseLife::id, Function.identity()));
    }

    /// Whether the revision is the end of a lease, or the key of a lock.
    static boolean isMadeByStore(Commit commit) {
        Event first = commit.events().getFirst();
        ByteString key = first.getKv().getKey();
        return KeyLayout.isLockKey(key)
                || (first.getType() == Event.EventType.DELETE
                        && KeySpan.ofPrefix(KeyLayout.LEASED).contains(key));
    }

    List<GuaranteeViolation> run() {
        for (Commit commit : history.changes()) {
            if (commit.events().getFirst().getType() == Event.EventType.PUT) {
                checkPut(commit);
            } else if (isMadeByStore(commit)) {
                checkEnd(commit);
            }
        }
        history.leases().forEach(this::checkAnswers);
        return violations;
    }

    private void checkPut(Commit commit) {
        long id = commit.events().getFirst().getKv().getLease();
        LeaseLife lease = leases.get(id);
        boolean revoked =
                lease != null
                        && lease.revokedAtRevision().orElse(Long.MAX_VALUE) < commit.revision();
        if (ended.contains(id) || revoked) {
            report(commit.receivedNanos(), id, "had ended before " + MessageText.of(commit));
        }
    }

    private void checkEnd(Commit commit) {
        long before = commit.revision() - 1;
        long seen = firstSeen.firstNanos(commit.revision());
        long id =
                keys.at(before, commit.events().getFirst().getKv().getKey())
                        .map(KeyValue::getLease)
                        .orElse(0L);
        Set<ByteString> deleted =
                commit.events().stream()
                        .map(event -> event.getKv().getKey())
                        .collect(Collectors.toSet());
        if (id == 0 || !deleted.equals(keysOf(id, before))) {
            report(seen, id, "had other keys than those of " + MessageText.of(commit));
            return;
        }
        ended.add(id);
        // A lease that no client knows comes from a snapshot.
        LeaseLife lease = leases.get(id);
        if (lease != null && !lease.mayHaveEnded(seen)) {
            report(
                    seen,
                    id,
                    "lost its keys at revision %d, %s"
                            .formatted(commit.revision(), early(lease, seen)));
        }
    }

    private void checkAnswers(LeaseLife lease) {
        lease.reportedGone()
                .ifPresent(nanos -> {
                    if (!lease.mayHaveEnded(nanos)) {
                        report(nanos, lease.id(), "was reported gone " + early(lease, nanos));
                    }
                });
        lease.revokedAtRevision()
                .ifPresent(revision -> {
                    if (!keysOf(lease.id(), revision).isEmpty()) {
                        report(
                                lease.released().orElseThrow(),
                                lease.id(),
                                "kept keys after its revocation");
                    }
                });
    }

    private Set<ByteString> keysOf(long lease, long revision) {
        return keys.at(revision, KeySpan.ALL).stream()
                .filter(kv -> kv.getLease() == lease)
                .map(KeyValue::getKey)
                .collect(Collectors.toSet());
    }

    private static String early(LeaseLife lease, long nanos) {
        return (lease.promisedUntil() - nanos) / 1_000_000 + " ms before its TTL expired";
    }

    private void report(long nanos, long lease, String text) {
        violations.add(Guarantee.LEASES.broken(nanos, "lease %d %s".formatted(lease, text)));
    }
}
