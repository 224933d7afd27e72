package io.leme.bench.verify.matrix;

import io.leme.testbed.fault.FaultKind;
import java.util.Locale;
import java.util.Optional;

/// The rows of the matrix.
public enum MatrixFault {
    KILL,
    PAUSE,
    SLOW_SYNC,
    HUNG_SYNC,
    HUNG_READ,
    IO_ERROR,
    FULL_DISK,
    BLOCKED_INBOUND,
    BLOCKED_OUTBOUND,
    FLIPPED_LOG,
    CUT_LOG,
    MISSING_LOG,
    FLIPPED_VOTE,
    CUT_VOTE,
    MISSING_VOTE,
    FLIPPED_TABLE,
    CUT_TABLE,
    MISSING_TABLE,
    FLIPPED_MANIFEST,
    CUT_MANIFEST,
    MISSING_MANIFEST;

    boolean damagesFile() {
        return compareTo(FLIPPED_LOG) >= 0;
    }

    /// Why this machine or this store does not allow the fault, if so.
    Optional<String> obstacle(MatrixPlan plan) {
        Optional<String> ofEtcd = obstacleOfEtcd().filter(_ -> plan.store().isEtcd());
        if (ofEtcd.isPresent()) {
            return ofEtcd;
        }
        Optional<String> missing =
                switch (this) {
                    case SLOW_SYNC, HUNG_SYNC, HUNG_READ, IO_ERROR ->
                            FaultKind.SLOW_DISK.missingPrerequisite(
                                    plan.store(), plan.tempDirectory());
                    case FULL_DISK ->
                            FaultKind.FULL_DISK.missingPrerequisite(
                                    plan.store(), plan.tempDirectory());
                    default -> Optional.empty();
                };
        return missing.map(prerequisite -> "it needs " + prerequisite);
    }

    private Optional<String> obstacleOfEtcd() {
        return switch (this) {
            case HUNG_READ -> Optional.of("etcd reads through a memory map, without system calls");
            case FLIPPED_VOTE, CUT_VOTE, MISSING_VOTE ->
                    Optional.of("etcd keeps term and vote in its log");
            case FLIPPED_MANIFEST, CUT_MANIFEST, MISSING_MANIFEST ->
                    Optional.of("etcd keeps its whole state in one file");
            default -> Optional.empty();
        };
    }

    /// The name on the command line and in the table.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
