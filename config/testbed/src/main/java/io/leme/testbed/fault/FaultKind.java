package io.leme.testbed.fault;

import io.leme.testbed.cluster.DiskImage;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.ShiftedClock;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;

/// The faults of a store.
public enum FaultKind {
    KILL,
    KILL_ALL,
    SHUTDOWN,
    PAUSE,
    ISOLATION,
    BLOCKED_PORT,
    PARTITION,
    ONE_SIDED_CUT,
    PARTIAL_CUT,
    DELAY,
    CONNECTION_RESET,
    CLOCK_JUMP,
    SLOW_DISK,
    FAILED_SYNC,
    FULL_DISK,
    POWER_CUT,
    BIT_FLIP_IN_LOG,
    BIT_FLIP_IN_STATE,
    MEMBER_CHANGE,
    LEADER_MOVE,
    DEFRAGMENTATION,
    SNAPSHOT,
    RELEASE_CHANGE;

    /// The name on the command line and in reports.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Whether members notice it only by their timeouts.
    boolean isSilent() {
        return EnumSet.range(PAUSE, PARTIAL_CUT).contains(this) || this == SLOW_DISK;
    }

    /// Whether it can happen to a cluster of one member.
    boolean affectsSingleMember() {
        return !EnumSet.range(ISOLATION, CONNECTION_RESET).contains(this)
                && !EnumSet.of(KILL_ALL, BIT_FLIP_IN_LOG, BIT_FLIP_IN_STATE, LEADER_MOVE)
                        .contains(this);
    }

    /// The prerequisite of the fault that this machine or this store lacks, if any.
    ///
    /// @param directory for a trial
    public Optional<String> missingPrerequisite(ServerProgram store, Path directory) {
        return switch (this) {
            case SLOW_DISK, FAILED_SYNC ->
                    unless(SyscallInjection.isAvailable(), "strace, and the right to trace");
            case FULL_DISK, POWER_CUT ->
                    unless(DiskImage.isAvailable(directory), "root and mkfs.ext4");
            case CLOCK_JUMP ->
                    unless(
                            !store.isEtcd() && ShiftedClock.isAvailable(),
                            "libfaketime, and a store that is not written in Go");
            case BLOCKED_PORT -> unless(store.earlier().isEmpty(), "members of one release");
            case RELEASE_CHANGE -> unless(store.earlier().isPresent(), "--earlier");
            default -> Optional.empty();
        };
    }

    private static Optional<String> unless(boolean present, String prerequisite) {
        return present ? Optional.empty() : Optional.of(prerequisite);
    }
}
