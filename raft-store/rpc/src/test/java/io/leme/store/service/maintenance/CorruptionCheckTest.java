package io.leme.store.service.maintenance;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.ManualTicker;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.Proposer;
import io.leme.store.service.AppointedLeadership;
import io.leme.store.service.BoundedExecutor;
import io.leme.store.service.OpenGate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three members whose states are written one by one. Member 1 leads.
class CorruptionCheckTest {
    private final List<Member> members = new ArrayList<>();
    private final List<Long> accused = new ArrayList<>();
    private int calls;

    @BeforeEach
    void open(@TempDir Path directory) {
        for (long id = 1; id <= 3; id++) {
            members.add(new Member(id, directory.resolve("member" + id)));
        }
        applyToAll(put("k", "old"));
    }

    @AfterEach
    void close() {
        for (Member member : members) {
            assertThat(member.state.applier().openViews()).isZero();
            member.state.close();
        }
    }

    @Test
    void theDefaultCheckRunsOnlyAfterWrites() {
        member(1).check.checkIfChanged(2);
        member(1).check.checkIfChanged(2);
        assertThat(calls).isEqualTo(2);

        write("right", "right", "wrong");
        member(1).check.checkIfChanged(3);

        assertThat(accused).containsExactly(3L);
    }

    @Test
    void equalMembersRaiseNoAlarm() {
        member(3).state.apply(put("k", "applied before the leader"));

        member(1).check.checkCurrent();

        assertThat(calls).isEqualTo(2);
        assertThat(accused).isEmpty();
    }

    @Test
    void theMemberThatDiffersIsNamedAlsoWhenItLeads() {
        write("wrong", "right", "right");

        member(1).check.checkCurrent();

        assertThat(accused).containsExactly(1L);
    }

    @Test
    void aMemberThatLacksAWriteIsNamed() {
        member(1).state.apply(put("k", "new"));
        member(3).state.apply(put("k", "new"));

        member(1).check.checkCurrent();

        assertThat(accused).containsExactly(2L);
    }

    @Test
    void withoutAMajorityTheAlarmIsForTheWholeCluster() {
        write("a", "b", "a");
        member(3).handlers.clear();

        member(1).check.checkCurrent();

        assertThat(accused).containsExactly(0L);
    }

    @Test
    void silentMembersAndThoseThatHaveCompactedMeanwhileAreLeftOut() {
        write("new", "new", "wrong");
        member(2).state.apply(new Compact(3));
        member(3).handlers.clear();

        member(1).check.checkCurrent();

        assertThat(accused).isEmpty();
    }

    @Test
    void aFollowerChecksNothing() {
        compactAll(2);

        member(2).check.checkCurrent();
        member(2).check.checkCompaction();

        assertThat(calls).isZero();
    }

    @Test
    void theHashesOfACompactionShowAWrongValue() {
        write("right", "right", "wrong");
        member(1).check.checkCompaction();
        assertThat(calls).isZero();

        compactAll(3);
        member(1).check.checkCompaction();

        assertThat(accused).containsExactly(3L);
    }

    @Test
    void aCompactionIsCheckedUntilAllMembersHaveAgreed() {
        member(1).compact(2);
        member(2).compact(2);
        member(1).check.checkCompaction();
        member(3).compact(2);
        member(1).check.checkCompaction();
        member(1).check.checkCompaction();

        assertThat(calls).isEqualTo(4);
        assertThat(accused).isEmpty();
    }

    @Test
    void aMemberDoesNotStartIfAnotherHasOtherKeysAtItsRevision() {
        write("right", "wrong", "right");
        member(1).state.apply(put("k", "later"));
        member(3).handlers.clear();

        assertThatThrownBy(() -> start(2)).hasMessage("2 found data inconsistency with peers");
        assertThat(accused).isEmpty();
    }

    @Test
    void aMemberOfAnEarlierReleaseIsComparedAtTheStartToo() {
        write("right", "wrong", "right");
        members.forEach(member -> member.handlers.keySet().retainAll(Set.of((byte) 25)));

        assertThatThrownBy(() -> start(2)).hasMessage("2 found data inconsistency with peers");
    }

    @Test
    void aMemberStartsBesideThoseThatAreEqualBehindCompactedOrSilent() throws IOException {
        write("new", "new");
        start(1);
        assertThat(calls).isEqualTo(2);

        member(2).state.apply(new Compact(3));
        member(3).handlers.clear();
        start(1);
    }

    private void start(long id) throws IOException {
        new InitialCorruptionCheck(id, member(id).hashes, Duration.ofMinutes(1), new ManualTicker())
                .run(List.of(1L, 2L, 3L));
    }

    private void write(String... values) {
        for (int i = 0; i < values.length; i++) {
            members.get(i).state.apply(put("k", values[i]));
        }
    }

    private void applyToAll(Command command) {
        members.forEach(member -> member.state.apply(command));
    }

    private void compactAll(long revision) {
        members.forEach(member -> member.compact(revision));
    }

    private Member member(long id) {
        return members.get((int) id - 1);
    }

    private final class Member implements PeerCalls {
        final Map<Byte, Handler> handlers = new HashMap<>();
        final StateUnderTest state;
        final CompactionHashes compactions;
        final MemberHashes hashes;
        final CorruptionCheck check;

        Member(long id, Path directory) {
            state = new StateUnderTest(directory, BackendKind.HEAP.factory());
            var reads = new BoundedExecutor(Runnable::run);
            compactions = new CompactionHashes(state.applier(), () -> 0, reads);
            var passed = new OpenGate();
            Proposer alarms =
                    command -> {
                        MemberAlarm alarm = ((SwitchAlarm) command).alarm();
                        assertThat(alarm.kind()).isEqualTo(MemberAlarm.Kind.CORRUPT);
                        accused.add(alarm.member());
                        return CompletableFuture.completedFuture(state.apply(command).getFirst());
                    };
            hashes = new MemberHashes(state.applier(), compactions, passed, this, reads);
            check =
                    new CorruptionCheck(
                            new AppointedLeadership(id, 1),
                            () -> List.of(1L, 2L, 3L),
                            hashes,
                            new Alarms(state.applier()::alarms, alarms, passed));
        }

        void compact(long revision) {
            compactions.compacting(revision);
            state.apply(new Compact(revision));
        }

        @Override
        public CompletableFuture<byte[]> call(long to, byte kind, byte[] call, Duration deadline) {
            calls++;
            Handler handler = member(to).handlers.get(kind);
            return handler == null
                    ? CompletableFuture.failedFuture(new IOException("no answer"))
                    : handler.handle(call);
        }

        @Override
        public void serve(byte kind, Handler handler) {
            handlers.put(kind, handler);
        }
    }
}
