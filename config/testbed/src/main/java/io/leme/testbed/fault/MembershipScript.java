package io.leme.testbed.fault;

import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.load.Polling;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.MemberAddRequest;
import io.leme.wire.rpc.MemberListRequest;
import io.leme.wire.rpc.MemberPromoteRequest;
import io.leme.wire.rpc.MemberRemoveRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Replaces a member as an operator's script does: it repeats each step at one member after the
/// other until it has succeeded, and accepts the error of a step that was already taken.
///
/// @param leaving claimed by the caller
/// @param attempts of all steps together, so that consecutive steps go to different members
record MembershipScript(
        LocalCluster cluster, LocalMember leaving, boolean asLearner, AtomicInteger attempts) {
    private static final int RETRY_MILLIS = 100;

    /// How long a damaged member that has started may answer clients.
    private static final Duration DAMAGED_SERVICE = Duration.ofSeconds(1);

    private static final Duration DAMAGED_START = Duration.ofSeconds(10);

    /// A member may have exited once because it has asked the others during an election.
    private static final int EXITS_UNTIL_STOPPED = 3;

    private interface Attempt {
        boolean succeeds(LocalMember asked) throws IOException;
    }

    void replace(boolean addsFirst) throws IOException, InterruptedException {
        if (addsFirst) {
            add();
            remove();
        } else {
            remove();
            add();
        }
    }

    /// The damaged member may refuse to start, end or fail requests, but give no wrong answer.
    void replaceUnlessRepaired(AppliedFault damage) throws IOException, InterruptedException {
        if (needsReplacement(damage)) {
            leaving.kill();
            replace(false);
        } else {
            leaving.release();
        }
    }

    /// Waits until the member can read all its data or has stopped, so the fault of one that does
    /// neither never ends. One that stops without naming a command is left to count as a crash. One
    /// that has not noticed the damage is replaced, because it could while another is damaged.
    private boolean needsReplacement(AppliedFault damage) throws IOException, InterruptedException {
        if (!cluster.settings().store().containsFaults()) {
            Polling.until(
                    DAMAGED_START, () -> !leaving.isAlive() || leaving.read(true).isAnswered());
            leaving.process().awaitExit(DAMAGED_SERVICE);
            return true;
        }
        int exits = 0;
        while (!leaving.read(false).isAnswered() || !leaving.hash(0).isAnswered()) {
            if (!leaving.isAlive() && cluster.hasConnectedQuorum()) {
                if (++exits == EXITS_UNTIL_STOPPED) {
                    return leaving.namedCommand().isPresent();
                }
                leaving.start();
            }
            Thread.sleep(Polling.NORMAL);
        }
        return !damage.canEnd().getAsBoolean();
    }

    /// Returns when the new member votes and serves.
    private void add() throws IOException, InterruptedException {
        LocalMember joiner = cluster.prepareJoiner();
        repeat(asked -> announce(joiner, asked));
        if (asLearner) {
            repeat(asked -> promote(running(joiner), asked));
        }
        repeat(_ -> running(joiner).read(false).isAnswered());
        joiner.release();
    }

    private void remove() throws IOException, InterruptedException {
        var request = MemberRemoveRequest.newBuilder().setID(leaving.id()).build();
        repeat(asked -> {
            var outcome = asked.call(ClusterGrpc.getMemberRemoveMethod(), request);
            return outcome.isAnswered() || outcome.failedWith("member not found");
        });
        // The member ends by itself, and its vote may be needed until then.
        leaving.process().process().waitFor();
        cluster.discard(leaving);
    }

    /// Looks for the joiner in the list also after an error, because a voter that was added takes
    /// the quorum from a single member until it runs.
    private boolean announce(LocalMember joiner, LocalMember asked) {
        String url = joiner.address().advertisedPeerUrl().toString();
        var request = MemberAddRequest.newBuilder().addPeerURLs(url).setIsLearner(asLearner);
        var _ = asked.call(ClusterGrpc.getMemberAddMethod(), request.build());
        var list =
                asked.call(
                        ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance());
        list.value().stream()
                .flatMap(response -> response.getMembersList().stream())
                .filter(listed -> listed.getPeerURLsList().contains(url))
                .forEach(listed -> joiner.setId(listed.getID()));
        return joiner.id() != 0;
    }

    private static boolean promote(LocalMember joiner, LocalMember asked) {
        var request = MemberPromoteRequest.newBuilder().setID(joiner.id()).build();
        var outcome = asked.call(ClusterGrpc.getMemberPromoteMethod(), request);
        return outcome.isAnswered()
                || (outcome.failedWith("can only promote a learner member")
                        && !outcome.failedWith("in sync"));
    }

    /// Starts a joiner, which ends if it reaches no member that knows it.
    private static LocalMember running(LocalMember joiner) throws IOException {
        if (!joiner.isAlive()) {
            joiner.start();
        }
        return joiner;
    }

    private void repeat(Attempt attempt) throws IOException, InterruptedException {
        while (true) {
            List<LocalMember> members = cluster.members();
            // An earlier fault of its disk may end it at any time, and the quorum may need it.
            if (members.contains(leaving) && leaving.mayExit() && !leaving.isAlive()) {
                leaving.start();
            }
            if (attempt.succeeds(members.get(attempts.getAndIncrement() % members.size()))) {
                return;
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }
}
