package io.leme.testbed.fault;

import io.leme.testbed.cluster.FaultyCluster;
import io.leme.testbed.cluster.FaultyMember;
import io.leme.testbed.cluster.MemberCalls;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.MemberAddRequest;
import io.leme.wire.rpc.MemberListRequest;
import io.leme.wire.rpc.MemberPromoteRequest;
import io.leme.wire.rpc.MemberRemoveRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Adds and removes members as an operator's script does: it repeats each step at one member after
/// the other until it has succeeded, and accepts the error of a step that was already taken.
final class MembershipScript {
    private static final int RETRY_MILLIS = 100;

    private final FaultyCluster cluster;
    private final FaultyMember leaving;
    private final boolean asLearner;
    private int attempts;

    private interface Attempt {
        boolean succeeds(MemberCalls calls) throws IOException;
    }

    /// @param leaving claimed by the caller
    MembershipScript(FaultyCluster cluster, FaultyMember leaving, boolean asLearner) {
        this.leaving = leaving;
        this.cluster = cluster;
        this.asLearner = asLearner;
    }

    /// Returns when the new member votes and serves.
    void add() throws IOException, InterruptedException {
        FaultyMember joiner = cluster.prepareJoiner();
        repeat(calls -> announce(joiner, calls));
        if (asLearner) {
            repeat(calls -> {
                keepRunning(joiner);
                return promote(joiner, calls);
            });
        }
        repeat(_ -> {
            keepRunning(joiner);
            return new MemberCalls(joiner).read(false).isAnswered();
        });
        joiner.release();
    }

    void remove() throws IOException, InterruptedException {
        var request = MemberRemoveRequest.newBuilder().setID(leaving.id()).build();
        repeat(calls -> {
            var outcome = calls.call(ClusterGrpc.getMemberRemoveMethod(), request);
            return outcome.isAnswered() || outcome.failedWith("member not found");
        });
        // The member ends by itself, and its vote may be needed until then.
        while (leaving.isAlive()) {
            leaving.process().awaitExit(Duration.ofSeconds(1));
        }
        cluster.discard(leaving);
    }

    /// Looks for the joiner in the list also after an error, because a voter that was added takes
    /// the quorum from a single member until it runs.
    private boolean announce(FaultyMember joiner, MemberCalls calls) {
        String url = joiner.address().advertisedPeerUrl().toString();
        var request = MemberAddRequest.newBuilder().addPeerURLs(url).setIsLearner(asLearner);
        var _ = calls.call(ClusterGrpc.getMemberAddMethod(), request.build());
        calls
                .call(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance())
                .value()
                .stream()
                .flatMap(list -> list.getMembersList().stream())
                .filter(listed -> listed.getPeerURLsList().contains(url))
                .forEach(listed -> joiner.setId(listed.getID()));
        return joiner.id() != 0;
    }

    private static boolean promote(FaultyMember joiner, MemberCalls calls) {
        var request = MemberPromoteRequest.newBuilder().setID(joiner.id()).build();
        var outcome = calls.call(ClusterGrpc.getMemberPromoteMethod(), request);
        return outcome.isAnswered()
                || (outcome.failedWith("can only promote a learner member")
                        && !outcome.failedWith("in sync"));
    }

    /// A joiner ends if it reaches no member that knows it.
    private static void keepRunning(FaultyMember joiner) throws IOException {
        if (!joiner.isAlive()) {
            joiner.start();
        }
    }

    private void repeat(Attempt attempt) throws IOException, InterruptedException {
        while (true) {
            List<FaultyMember> members = cluster.members();
            // An earlier fault of its disk may end it at any time, and the quorum may need it.
            if (members.contains(leaving)) {
                var _ = leaving.supervise();
            }
            if (attempt.succeeds(new MemberCalls(members.get(attempts++ % members.size())))) {
                return;
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }
}
