package io.leme.store.service.cluster;

import io.leme.store.apply.MemberRecord;
import io.leme.store.error.StoreError;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Refuses changes of the members that would endanger the quorum, as etcd does with
/// `--strict-reconfig-check`. As there, a member counts as started when it has a name.
record StrictReconfigCheck(MemberProbe probe) {
    /// The voters must be a quorum of one more, except that a single one may always grow.
    CompletableFuture<Optional<StoreError>> refusalToAdd(
            List<MemberRecord> members, boolean asLearner) {
        List<MemberRecord> voters = voters(members);
        int needed = voters.size() == 1 ? 1 : quorum(voters.size() + 1);
        if (!asLearner && started(voters) < needed) {
            return CompletableFuture.completedFuture(Optional.of(StoreError.NOT_ENOUGH_STARTED));
        }
        return probe.countReachable(voters).thenApply(count -> unhealthyIf(count < needed));
    }

    CompletableFuture<Optional<StoreError>> refusalToRemove(
            List<MemberRecord> members, MemberRecord voter) {
        List<MemberRecord> left =
                voters(members).stream().filter(other -> other.id() != voter.id()).toList();
        if (started(left) < quorum(left.size())) {
            return CompletableFuture.completedFuture(Optional.of(StoreError.NOT_ENOUGH_STARTED));
        }
        return probe.isReachable(voter.id())
                .thenCombine(
                        probe.countReachable(left),
                        // The removal of a member that is down does not weaken the quorum.
                        (alive, others) -> unhealthyIf(alive && others < quorum(left.size())));
    }

    /// The last vote needs one of the `spares` that runs and has `minProgress` of the log.
    CompletableFuture<Optional<StoreError>> refusalToHandOver(
            List<Long> spares, double minProgress) {
        CompletableFuture<Boolean> found = CompletableFuture.completedFuture(false);
        for (long spare : spares) {
            var caughtUp = probe.progress(spare).thenApply(share -> share >= minProgress);
            var ready = probe.isReachable(spare).thenCombine(caughtUp, Boolean::logicalAnd);
            found = found.thenCombine(ready, Boolean::logicalOr);
        }
        return found.thenApply(any -> unhealthyIf(!any));
    }

    /// The learner counts as started, because it has caught up.
    static boolean mayPromote(List<MemberRecord> members) {
        List<MemberRecord> voters = voters(members);
        return started(voters) + 1 >= quorum(voters.size() + 1);
    }

    private static Optional<StoreError> unhealthyIf(boolean unhealthy) {
        return unhealthy ? Optional.of(StoreError.UNHEALTHY) : Optional.empty();
    }

    private static int quorum(int voters) {
        return voters / 2 + 1;
    }

    private static List<MemberRecord> voters(List<MemberRecord> members) {
        return members.stream().filter(member -> !member.learner()).toList();
    }

    private static long started(List<MemberRecord> members) {
        return members.stream().filter(member -> !member.name().isEmpty()).count();
    }
}
