package io.leme.bench.verify.store;

import io.leme.bench.cluster.ServerProcess;
import io.leme.bench.verify.cluster.FaultyMember;
import io.leme.bench.verify.cluster.MemberCalls;
import io.leme.wire.follow.FollowStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// One run of `leme promote`, and how far it has come.
///
/// @param first the member that it tries first
record PromoteProcess(ServerProcess process, FaultyMember first, FaultyMember source)
        implements AutoCloseable {
    /// The command prints nothing for `HOLD` and `FENCE`, so these are seen at the clusters.
    enum Stage {
        COMPARISON,
        PLAN,
        REQUEST,
        HOLD,
        FENCE,
        RESULT
    }

    static PromoteProcess start(
            List<String> command, String flag, ClusterPair pair, Path log, RandomGenerator random)
            throws IOException {
        var members = new ArrayList<>(pair.follower().members());
        Collections.shuffle(members, random);
        var words = new ArrayList<>(command);
        words.add(flag);
        words.add(
                members.stream()
                        .map(member -> member.address().clientUrl().toString())
                        .collect(Collectors.joining(",", "--endpoints=", "")));
        return new PromoteProcess(
                ServerProcess.start(words, log),
                members.getFirst(),
                pair.source().members().getFirst());
    }

    boolean hasReached(Stage stage) {
        return switch (stage) {
            case COMPARISON -> hasPrinted("Comparing");
            case PLAN -> hasPrinted("Source:");
            case REQUEST -> hasPrinted("Promoting.");
            case HOLD -> hasReached(Stage.REQUEST) && holdsWrites();
            case FENCE -> hasReached(Stage.REQUEST) && isFenced();
            case RESULT -> hasPrinted("Promoted at");
        };
    }

    private boolean holdsWrites() {
        return ClusterPair.status(first)
                .value()
                .filter(status -> status.getPhase() == FollowStatus.Phase.PROMOTING)
                .isPresent();
    }

    private boolean isFenced() {
        return new MemberCalls(source)
                .status()
                .filter(status -> status.getErrorsList().toString().contains("CORRUPT"))
                .isPresent();
    }

    boolean hasPrinted(String text) {
        return process.logTail().contains(text);
    }

    boolean hasSucceeded() {
        return process.process().exitValue() == 0;
    }

    @Override
    public void close() {
        process.kill();
    }
}
