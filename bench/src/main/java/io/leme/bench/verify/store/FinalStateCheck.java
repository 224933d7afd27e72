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

    /// @param readRevision at which its keys were read and recorded
    private record MemberHash(
            long revision, long compactRevision, int hash, long readRevision, boolean leased) {
        static MemberHash of(HashKVResponse hash, TxnResponse read) {
            return new MemberHash(
                    hash.getHeader().getRevision(),
                    hash.getCompactRevision(),
                    hash.getHash(),
                    read.getHeader().getRevision(),
                    hasLeases(read));
        }

        boolean isFinal(long last) {
            return revision == last && readRevision == last && !leased;
        }
    }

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

    private static Optional<TxnResponse> readKeys(RoamingCaller caller) {
        return caller.send(Transactions.of(Transactions.op(KeySpan.ALL.range()))).outcome().value();
    }

    private static boolean hasLeases(TxnResponse read) {
        List<KeyValue> keys = read.getResponses(0).getResponseRange().getKvsList();
        return keys.stream().anyMatch(kv -> kv.getLease() != 0);
    }

    private static boolean hasNoLeases(GrpcEndpoint server, RoamingCaller caller) {
        var request = LeaseLeasesRequest.getDefaultInstance();
        var leases = server.call(LeaseGrpc.getLeaseLeasesMethod(), request, DEADLINE).value();
        return leases.filter(list -> list.getLeasesCount() == 0)
                .flatMap(_ -> readKeys(caller))
                .filter(read -> !hasLeases(read))
                .isPresent();
    }

    private List<Optional<MemberHash>> hashes() {
        return recording.servers().stream().map(this::hashOf).toList();
    }

    /// Reads the keys again, so that they are compared with the history at its final revision.
    private Optional<MemberHash> hashOf(GrpcEndpoint member) {
        var read = readKeys(new RoamingCaller(() -> List.of(member), recording));
        var request = HashKVRequest.getDefaultInstance();
        var hash = member.call(MaintenanceGrpc.getHashKVMethod(), request, DEADLINE).value();
        return read.flatMap(keys -> hash.map(its -> MemberHash.of(its, keys)));
    }

    private boolean areEqual(List<Optional<MemberHash>> hashes) {
        long last = recording.recordedRevision();
        return Set.copyOf(hashes).size() == 1
                && hashes.getFirst().filter(first -> first.isFinal(last)).isPresent();
    }
}
