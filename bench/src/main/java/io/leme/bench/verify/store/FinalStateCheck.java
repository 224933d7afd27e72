package io.leme.bench.verify.store;

import io.leme.bench.verify.GuaranteeViolation;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.load.Polling;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseLeasesRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks a cluster after its faults and clients have stopped: each member serves again, all leases
/// expire, and all members have the keys of the history and equal hashes.
final class FinalStateCheck {
    private final LocalCluster cluster;
    private final Recording recording;
    private final Duration bound;
    private String difference = "";

    /// @param keys without the header
    private record MemberState(
            long revision, long compactRevision, int hash, List<KeyValue> keys) {}

    FinalStateCheck(LocalCluster cluster, Recording recording, Duration bound) {
        this.cluster = cluster;
        this.recording = recording;
        this.bound = bound;
    }

    Optional<GuaranteeViolation> run() throws IOException, InterruptedException {
        for (LocalMember member : cluster.members()) {
            var calls = member;
            if (!Polling.until(
                    bound, () -> cluster.supervise().isEmpty() && calls.read(false).isAnswered())) {
                return broken(
                        Guarantee.LIVENESS,
                        cluster.supervise()
                                .orElse(member + " does not serve after the last fault"));
            }
        }
        if (!Polling.until(bound, () -> hasNoLeases(cluster.members().getFirst().endpoint()))) {
            return broken(Guarantee.LEASES, "leases that nobody renews do not expire");
        }
        // A request whose client has given up may still be applied, so a difference has to last.
        if (!Polling.until(bound, this::membersEqualHistory)) {
            return broken(Guarantee.EQUAL_MEMBERS, difference);
        }
        return Optional.empty();
    }

    static boolean hasNoLeases(GrpcEndpoint server) {
        return server.call(
                        LeaseGrpc.getLeaseLeasesMethod(),
                        LeaseLeasesRequest.getDefaultInstance(),
                        Duration.ofSeconds(2))
                .value()
                .filter(list -> list.getLeasesCount() == 0)
                .isPresent();
    }

    private boolean membersEqualHistory() {
        var states = new LinkedHashMap<LocalMember, Optional<MemberState>>();
        cluster.members().forEach(member -> states.put(member, state(member)));
        History history = recording.history();
        List<KeyValue> keys = new RecordedKeySpace(history).at(history.lastRevision(), KeySpan.ALL);
        difference =
                MessageText.of(
                        "the members have %s, and the history at revision %d has %s"
                                .formatted(states, history.lastRevision(), keys));
        return Set.copyOf(states.values()).size() == 1
                && states.firstEntry()
                        .getValue()
                        .filter(state ->
                                state.revision() == history.lastRevision()
                                        && state.keys().equals(keys))
                        .filter(state -> state.keys().stream().allMatch(kv -> kv.getLease() == 0))
                        .isPresent();
    }

    private static Optional<MemberState> state(LocalMember calls) {
        return calls.call(KVGrpc.getRangeMethod(), KeyLayout.everything().build())
                .value()
                .flatMap(all -> {
                    long revision = all.getHeader().getRevision();
                    return calls.hash(0)
                            .value()
                            .map(hash ->
                                    new MemberState(
                                            revision,
                                            hash.getCompactRevision(),
                                            hash.getHash(),
                                            all.getKvsList()));
                });
    }

    private static Optional<GuaranteeViolation> broken(Guarantee guarantee, String text) {
        return Optional.of(guarantee.broken(System.nanoTime(), text));
    }
}
