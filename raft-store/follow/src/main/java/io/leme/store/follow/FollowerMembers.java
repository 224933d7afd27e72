package io.leme.store.follow;

import io.leme.store.command.MetaChange;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.storage.StateFormat;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// The questions that the members of a standby ask each other. Only members with `--follow` answer.
final class FollowerMembers {
    private static final Duration QUICK = Duration.ofSeconds(1);

    private final Replica replica;
    private final Map<Question, Supplier<CompletableFuture<String>>> own =
            new EnumMap<>(Question.class);

    /// Releases that know only format 5 answer only the first.
    enum Question {
        /// Why the member's last session has failed; empty while one runs.
        PROBLEM(41, QUICK),
        /// The highest state format that it allows.
        FORMAT(42, QUICK),
        /// Its reason against a forced promotion; empty if it has none.
        OBJECTION(43, Duration.ofSeconds(30)),
        /// Makes the leader replace the copy. The answer is empty, or says why that has failed.
        ACCEPT(44, PromoteCommand.PLAN_TIMEOUT);

        private final byte kind;
        private final Duration timeout;

        Question(int kind, Duration timeout) {
            this.kind = (byte) kind;
            this.timeout = timeout;
        }
    }

    FollowerMembers(Replica replica) {
        this.replica = replica;
        int format =
                Math.min(
                        StateFormat.STAGED_SNAPSHOTS,
                        replica.parts.settings().member().maintenance().maxFormat());
        serve(Question.FORMAT, () -> CompletableFuture.completedFuture(Integer.toString(format)));
    }

    /// Has to be called before the standby starts.
    void serve(Question question, Supplier<CompletableFuture<String>> answer) {
        own.put(question, answer);
        replica.parts
                .peers()
                .serve(
                        question.kind,
                        _ -> answer.get().thenApply(text -> text.getBytes(StandardCharsets.UTF_8)));
    }

    CompletableFuture<String> ask(long member, Question question) {
        return member == replica.parts.leadership().self()
                ? Objects.requireNonNull(own.get(question)).get()
                : replica.parts
                        .peers()
                        .call(member, question.kind, new byte[0], question.timeout)
                        .thenApply(text -> new String(text, StandardCharsets.UTF_8));
    }

    CompletableFuture<String> askLeader(Question question) {
        OptionalLong leader = replica.parts.leadership().leader();
        return leader.isPresent()
                ? ask(leader.getAsLong(), question)
                : StoreError.NO_LEADER.failedFuture();
    }

    /// Requires that all members have `--follow`, and raises the format as far as all allow.
    void raiseFormat() {
        List<Long> members = replica.parts.members().get();
        int format = StateFormat.STAGED_SNAPSHOTS;
        for (long member : members) {
            try {
                Waits.result(ask(member, Question.PROBLEM));
            } catch (StoreErrorException silent) {
                throw new FollowException(
                        "waiting for member %x to run with --follow".formatted(member));
            }
            format =
                    Math.min(
                            format,
                            Waits.result(
                                    ask(member, Question.FORMAT)
                                            .thenApply(Integer::parseInt)
                                            .exceptionally(_ -> StateFormat.FOLLOWING)));
        }
        if (format > replica.parts.state().format()) {
            replica.propose(new MetaChange.RaiseFormat(format, members));
        }
    }
}
