package io.leme.store.service.maintenance;

import static io.leme.store.storage.space.FakeDisk.MB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.ManualTicker;
import io.leme.store.command.Command;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.Result;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.consensus.Health.DiskSpace;
import io.leme.store.consensus.LogSpace;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.service.OpenGate;
import io.leme.store.storage.space.FakeDisk;
import io.leme.store.storage.space.UnflushedRows;
import io.leme.store.storage.space.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member without a quota, on disks of 64 MB, of which it needs 12 MB.
class DiskMonitorTest implements LogSpace, UnflushedRows {
    private static final long MEMBER = 7;
    private static final MemberAlarm ALARM = new MemberAlarm(MEMBER, MemberAlarm.Kind.NO_SPACE);

    private final ManualTicker ticker = new ManualTicker();
    private final List<MemberAlarm> raised = new ArrayList<>();
    private final List<String> logCalls = new ArrayList<>();
    private boolean othersHaveRoom;
    private long stateBytes;
    private long unflushedBytes;
    private long unflushedLimit;
    private final SpaceQuota quota =
            new SpaceQuota(
                    -1,
                    () -> stateBytes,
                    MEMBER,
                    new Alarms(() -> List.copyOf(raised), this::apply, new OpenGate()),
                    () -> othersHaveRoom);
    private FakeDisk dataDisk;
    private FakeDisk logDisk;
    private DiskMonitor monitor;

    @BeforeEach
    void emptyDisks(@TempDir Path data, @TempDir Path log) throws IOException {
        dataDisk = new FakeDisk(data, 64 * MB);
        logDisk = new FakeDisk(log, 64 * MB);
        var volumes = List.of(Volume.open(data, dataDisk), Volume.open(log, logDisk));
        monitor = new DiskMonitor(volumes, this, this, quota, ticker);
        check();
    }

    @Test
    void aFullDiskRaisesTheAlarmWithTheFirstWriteThatNeedsSpace() {
        logDisk.leave(MB);
        check();
        assertThat(raised).isEmpty();

        assertThat(admits(1)).isFalse();

        assertThat(raised).containsExactly(ALARM);
    }

    @Test
    void writesThroughOtherMembersRaiseItToo() {
        dataDisk.leave(MB);
        check();

        stateBytes += 2 * MB;
        check();

        assertThat(raised).containsExactly(ALARM);
    }

    @Test
    void aFullDiskRaisesNoAlarmWhileTheOthersHaveRoom() {
        othersHaveRoom = true;
        dataDisk.leave(MB);
        check();
        stateBytes += 2 * MB;
        check();

        assertThat(monitor.space()).isEqualTo(DiskSpace.FULL);
        assertThatThrownBy(() -> quota.require(1)).hasMessage(StoreError.STEPPED_ASIDE.text());
        assertThat(raised).isEmpty();

        othersHaveRoom = false;
        check();
        assertThat(raised).containsExactly(ALARM);
    }

    @Test
    void anExceededQuotaRaisesTheAlarmAlthoughTheOthersHaveRoom() {
        var alarms = new Alarms(List::of, this::apply, new OpenGate());
        var exceeded = new SpaceQuota(MB, () -> MB, MEMBER, alarms, () -> true);

        assertThatThrownBy(() -> exceeded.require(1)).hasMessage(StoreError.NO_SPACE.text());
        assertThat(raised).containsExactly(ALARM);
    }

    @Test
    void aDiskIsFullFromTheFirstWriteThatDoesNotFitUntilItHasAMargin() {
        othersHaveRoom = true;
        dataDisk.leave(5 * MB);
        check();
        assertThat(monitor.space()).isEqualTo(DiskSpace.LOW);

        assertThatThrownBy(() -> quota.require(MB)).hasMessage(StoreError.STEPPED_ASIDE.text());
        check();
        check();
        assertThat(monitor.space()).isEqualTo(DiskSpace.FULL);

        dataDisk.leave(9 * MB);
        check();
        assertThat(monitor.space()).isEqualTo(DiskSpace.ENOUGH);
    }

    @Test
    void aBurstBetweenTwoChecksDoesNotFillTheDisk() {
        int admitted = 0;
        while (admitted < 64 && admits(MB)) {
            admitted++;
        }

        assertThat(admitted).isEqualTo((64 - 12) / 3);
    }

    @Test
    void refusedWritesDoNotFillTheLog() {
        raised.add(new MemberAlarm(MEMBER + 1, MemberAlarm.Kind.NO_SPACE));

        assertThat(admits(MB)).as("the alarm may have ended").isTrue();
        check();
        assertThat(admits(MB)).isFalse();

        raised.clear();
        assertThat(admits(MB)).isTrue();
    }

    @Test
    void theAlarmMayEndOnlyWithAMargin() {
        dataDisk.leave(8 * MB);
        check();
        assertThat(quota.hasRoom()).isFalse();

        dataDisk.leave(8 * MB + 1);
        check();

        assertThat(quota.hasRoom()).isTrue();
    }

    @Test
    void theLogIsPurgedWhenTheOthersHadTimeToFetchIt() {
        dataDisk.leave(MB);
        check();
        assertThat(logCalls).isEmpty();

        ticker.advance(Duration.ofSeconds(2));
        check();

        assertThat(logCalls).containsExactly("purge");
    }

    @Test
    void theStateIsFlushedBeforeItOutgrowsTheReserve() {
        unflushedBytes = 2 * MB;
        check();
        assertThat(logCalls).isEmpty();

        unflushedBytes++;
        check();

        assertThat(logCalls).containsExactly("flush");
        assertThat(unflushedLimit).isStrictlyBetween(2 * MB, 4 * MB);
    }

    @Test
    void withPlentyOfSpaceTheStateDecidesAloneWhenToFlush() {
        unflushedBytes = 200 * MB;
        dataDisk.leave(9_000 * MB);

        check();

        assertThat(logCalls).isEmpty();
        assertThat(unflushedLimit).isEqualTo(NO_LIMIT);
    }

    @Test
    void rowsThatDoNotFitStayInMemory() {
        unflushedBytes = 20 * MB;
        dataDisk.leave(10 * MB);

        check();

        assertThat(logCalls).isEmpty();
        assertThat(unflushedLimit).isEqualTo(NO_LIMIT);
    }

    @Override
    public long unflushedBytes() {
        return unflushedBytes;
    }

    @Override
    public void limitUnflushed(long bytes) {
        unflushedLimit = bytes;
    }

    @Override
    public void flushState() {
        logCalls.add("flush");
    }

    @Override
    public long unflushedEntryBytes() {
        return 0;
    }

    @Override
    public void purgeDurable() {
        logCalls.add("purge");
    }

    private void check() {
        quota.measure();
        monitor.run();
    }

    private boolean admits(long bytes) {
        try {
            quota.require(bytes);
            return true;
        } catch (StoreErrorException refused) {
            assertThat(refused.error()).isEqualTo(StoreError.NO_SPACE);
            return false;
        }
    }

    private CompletableFuture<Result> apply(Command command) {
        raised.add(((SwitchAlarm) command).alarm());
        return CompletableFuture.completedFuture(new Result.AlarmSwitched(true));
    }
}
