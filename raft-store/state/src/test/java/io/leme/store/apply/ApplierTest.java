package io.leme.store.apply;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.GrantLease;
import io.leme.store.command.MemberChange;
import io.leme.store.command.PublishMember;
import io.leme.store.command.Result;
import io.leme.store.consensus.LogPosition;
import io.leme.store.error.StoreError;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.hash.StateHash;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ApplierTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @EnumSource
    void everyCommandOfAnEntryHasItsOwnRevisionAndResult(BackendKind kind) {
        try (var state = open(kind)) {
            List<Result> results = state.apply(put("a", "1"), put("b", "2"), delete("none"));

            assertThat(results)
                    .containsExactly(
                            new Result.PutDone(2, Optional.empty()),
                            new Result.PutDone(3, Optional.empty()),
                            new Result.Deleted(3, 0, List.of()));
            assertThat(state.revisions()).extracting("revision").containsExactly(2L, 3L);
            assertThat(state.get("b").revision()).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRefusedCommandLeavesNoTraceAndDoesNotStopTheOthers(BackendKind kind) {
        try (var state = open(kind)) {
            List<Result> results = state.apply(put("a", "1", 99), put("b", "2"));

            assertThat(results)
                    .containsExactly(
                            new Result.Rejected(StoreError.LEASE_NOT_FOUND),
                            new Result.PutDone(2, Optional.empty()));
            assertThat(state.get("a").kvs()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void observersHearOfChangesThenLeasesThenAnswers(BackendKind kind) {
        try (var state = open(kind)) {
            state.apply(new GrantLease(5, 60), put("a", "1", 5), new Compact(2));

            assertThat(state.observer().calls)
                    .containsExactly("changed", "granted 5 60", "applied");
        }
    }

    @ParameterizedTest
    @EnumSource
    void anEntryIsAppliedOnce(BackendKind kind) {
        try (var state = open(kind)) {
            state.apply(put("a", "1"));
            StateHash before = state.applier().stateHash();

            state.applier().apply(new LogPosition(1, 0), ByteBuffer.wrap(new byte[] {42}));

            assertThat(state.applier().stateHash()).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anUnreadableEntryStopsTheMember(BackendKind kind) {
        try (var state = open(kind)) {
            ByteBuffer rubbish = ByteBuffer.wrap(new byte[] {42});

            assertThatThrownBy(() -> state.applier().apply(new LogPosition(1, 0), rubbish))
                    .isInstanceOf(MalformedBytesException.class)
                    .hasMessageContaining("log entry 0");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLeaseEndsOnlyInAnEntryOfTheTermThatSawItRunOut(BackendKind kind) {
        try (var state = open(kind)) {
            state.apply(new GrantLease(5, 60), put("a", "1", 5));
            state.term(3);

            assertThat(state.apply(new ExpireLease(5, 2))).containsExactly(new Result.Done(2));
            assertThat(state.get("a").count()).isEqualTo(1);

            assertThat(state.apply(new ExpireLease(5, 3)))
                    .containsExactly(new Result.LeaseRevoked(3));
            assertThat(state.get("a").count()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource
    void anEntryOfTheLogItselfMovesTheIndexAlone(BackendKind kind) {
        try (var state = open(kind)) {
            state.applier().advance(new LogPosition(1, 0));

            assertThat(state.applier().applied()).isEqualTo(new LogPosition(1, 0));
            try (ReadView view = state.applier().open()) {
                assertThat(view.stateHash().appliedIndex()).isZero();
                assertThat(view.revision()).isEqualTo(1);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void membersAreKeptAcrossARestart(BackendKind kind) {
        try (var state = open(kind)) {
            state.apply(new PublishMember(-9, "one", List.of("http://p:1"), List.of("http://c:1")));
            var expected =
                    new MemberRecord(-9, "one", List.of("http://p:1"), List.of("http://c:1"));
            assertThat(state.applier().members().members()).containsExactly(expected);

            state.reopen(directory);

            assertThat(state.applier().members().members()).containsExactly(expected);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatWasRemovedNeverComesBack(BackendKind kind) {
        try (var state = open(kind)) {
            state.apply(new MemberChange.Add(5, List.of("http://p:1"), true));
            state.apply(new PublishMember(5, "five", List.of("http://q:9"), List.of("http://c:1")));
            assertThat(state.applier().members().members())
                    .containsExactly(
                            new MemberRecord(
                                    5, "five", List.of("http://p:1"), List.of("http://c:1"), true));

            assertThat(state.apply(new MemberChange.Remove(5)))
                    .hasOnlyElementsOfType(Result.Done.class);
            state.apply(new PublishMember(5, "five", List.of("http://p:1"), List.of()));

            assertThat(state.applier().members())
                    .isEqualTo(new MemberRegistry(List.of(), Set.of(5L)));
            assertThat(state.apply(new MemberChange.Add(5, List.of("http://p:1"), false)))
                    .containsExactly(new Result.Rejected(StoreError.MEMBER_EXISTS));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aChangeThatContradictsTheMembersIsRejected(BackendKind kind) {
        List<String> taken = List.of("http://p:1");
        List<String> free = List.of("http://p:3");
        try (var state = open(kind)) {
            state.apply(new MemberChange.Add(1, taken, false));
            state.apply(new MemberChange.Add(2, List.of("http://p:2"), true));

            Map.of(
                            new MemberChange.Add(1, free, false), StoreError.MEMBER_EXISTS,
                            new MemberChange.Add(3, taken, true), StoreError.PEER_URL_EXISTS,
                            new MemberChange.Update(2, taken), StoreError.PEER_URL_EXISTS,
                            new MemberChange.Update(3, free), StoreError.MEMBER_NOT_FOUND,
                            new MemberChange.Promote(1), StoreError.NOT_A_LEARNER,
                            new MemberChange.Promote(3), StoreError.MEMBER_NOT_FOUND)
                    .forEach((change, error) ->
                            assertThat(state.apply(change))
                                    .containsExactly(new Result.Rejected(error)));

            state.apply(new MemberChange.Update(2, free));
            assertThat(state.applier().members().member(2))
                    .contains(new MemberRecord(2, "", free, List.of(), true));
        }
    }

    private StateUnderTest open(BackendKind kind) {
        return new StateUnderTest(directory, kind.factory());
    }

    private static DeleteRange delete(String key) {
        return new DeleteRange(KeyInterval.single(Bytes.utf8(key)), false);
    }
}
