package io.leme.bench.verify.store;

import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.Recording;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.testbed.load.Polling.Condition;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.HashKVResponse;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseLeasesRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.TxnResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks the members, or the gateways of a namespace, after their faults and clients have stopped.
/// Each serves again, all leases expire, and members have equal hashes. The keys of each server are
/// recorded, so the other checks compare them with the history.
record FinalStateCheck(Recording recording, RoundContext round) {
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    private record MemberHash(long revision, long compactRevision, int hash) {}

    void run() throws IOException, InterruptedException {
        for (GrpcEndpoint server : recording.servers()) {
            var caller = new RoamingCaller(() -> List.of(server), recording);
            Condition<IOException> serves = () -> readKeys(caller).isPresent();
            round.require(Guarantee.LIVENESS, server + " does not serve at the end", serves);
            Condition<IOException> expired = () -> hasNoLeases(server, caller);
            round.require(Guarantee.LEASES, server + " keeps leases that nobody renews", expired);
            if (recording.isOfNamespace()) {
                // Only an event tells the recording that none is missing before it.
                Condition<IOException> writes = () -> caller.writeDirectly().outcome().isAnswered();
                round.require(Guarantee.LIVENESS, server + " takes no write at the end", writes);
            }
        }
        round.require(Guarantee.WATCHES, "the last write reaches no watch", recording::isComplete);
        // A request whose client has given up may still be applied, so a difference has to last.
        if (!recording.isOfNamespace() && round.timesOut(() -> areEqual(hashes()))) {
            String text = "the members %s have %s, and the history ends at revision %d";
            long last = recording.recordedRevision();
            round.addViolation(Guarantee.EQUAL_MEMBERS, text, recording.servers(), hashes(), last);
        }
    }

    private static Optional<List<KeyValue>> readKeys(RoamingCaller caller) {
        KvCall read = caller.send(Transactions.of(Transactions.op(KeySpan.ALL.range())));
        Optional<TxnResponse> response = read.outcome().value();
        return response.map(all -> all.getResponses(0).getResponseRange().getKvsList());
    }

    private static boolean hasNoLeases(GrpcEndpoint server, RoamingCaller caller) {
        var request = LeaseLeasesRequest.getDefaultInstance();
        var leases = server.call(LeaseGrpc.getLeaseLeasesMethod(), request, DEADLINE).value();
        return leases.filter(list -> list.getLeasesCount() == 0)
                .flatMap(_ -> readKeys(caller))
                .filter(keys -> keys.stream().allMatch(kv -> kv.getLease() == 0))
                .isPresent();
    }

    private List<Optional<MemberHash>> hashes() {
        var request = HashKVRequest.getDefaultInstance();
        return recording.servers().stream()
                .map(member -> member.call(MaintenanceGrpc.getHashKVMethod(), request, DEADLINE))
                .map(outcome -> outcome.value().map(FinalStateCheck::hashOf))
                .toList();
    }

    private static MemberHash hashOf(HashKVResponse its) {
        long revision = its.getHeader().getRevision();
        return new MemberHash(revision, its.getCompactRevision(), its.getHash());
    }

    private boolean areEqual(List<Optional<MemberHash>> hashes) {
        long last = recording.recordedRevision();
        return Set.copyOf(hashes).size() == 1
                && hashes.getFirst().filter(first -> first.revision == last).isPresent();
    }
}
