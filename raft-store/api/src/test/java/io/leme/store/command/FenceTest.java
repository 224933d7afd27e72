package io.leme.store.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class FenceTest {
    private static final Fence FIRST = Fence.initial(0x1234_5678_9abc_def0L).next();

    /// Other clusters, of any release, recognize a fence by this id.
    @Test
    void theIdIsFrozen() {
        assertThat(FIRST.alarm())
                .isEqualTo(new MemberAlarm(0xfe9c_1234_5670_0001L, MemberAlarm.Kind.CORRUPT));
        assertThat(FIRST.isInitial()).isFalse();
        assertThat(Fence.initial(-1).isInitial()).isTrue();
    }

    @Test
    void aLaterAttemptIsNotTakenForAnotherFollower() {
        assertThat(List.of(FIRST.next().alarm(), new MemberAlarm(-1, MemberAlarm.Kind.CORRUPT)))
                .noneMatch(FIRST::isOfOtherFollower);
        assertThat(List.of(Fence.initial(0).next().alarm(), Fence.initial(-1).next().alarm()))
                .allMatch(FIRST::isOfOtherFollower);
    }

    @Test
    void aFenceCoversOnlyTheAttemptsOfItsFollowerUpToItsOwn() {
        Fence second = FIRST.next();

        assertThat(List.of(FIRST.alarm(), second.alarm())).allMatch(second::covers);
        assertThat(
                        List.of(
                                second.next().alarm(),
                                Fence.initial(0).next().alarm(),
                                Fence.initial(-1).next().alarm(),
                                new MemberAlarm(FIRST.id(), MemberAlarm.Kind.NO_SPACE),
                                new MemberAlarm(1, MemberAlarm.Kind.CORRUPT)))
                .noneMatch(second::covers);
    }
}
