package io.leme.bench.verify.matrix;

import static io.leme.testbed.fault.FileDamage.CUT;
import static io.leme.testbed.fault.FileDamage.FLIPPED;
import static io.leme.testbed.fault.FileDamage.MISSING;

import com.google.protobuf.ByteString;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.fault.AppliedFault;
import io.leme.testbed.fault.FaultCatalogue;
import io.leme.testbed.fault.FaultCatalogue.MemberFault;
import io.leme.testbed.fault.FileDamage;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Polling;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import io.leme.wire.rpc.TxnRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/// Prepares and begins each [MatrixFault], so that it reaches its victim and shows that.
record CellFaults(MatrixServers servers) {
    private static final Duration SLOW_SYNC = Duration.ofMillis(500);
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+).*");
    private static final int MARKED_VALUE_BYTES = 1000;
    private static final int LARGE_VALUE_BYTES = 64 << 10;
    private static final int COLD_VALUES = 8;

    /// Writes the data that the fault needs.
    MemberFault prepare(MatrixFault fault) throws IOException, InterruptedException {
        return switch (fault) {
            case KILL -> this::kill;
            case PAUSE -> FaultCatalogue::pause;
            case SLOW_SYNC -> victim -> FaultCatalogue.delaySyncs(victim, SLOW_SYNC);
            case HUNG_SYNC -> victim -> FaultCatalogue.delaySyncs(victim, FaultCatalogue.HANG);
            case HUNG_READ -> hangReads();
            case IO_ERROR -> victim -> FaultCatalogue.failSyncs(victim, false);
            case FULL_DISK -> this::fillDisk;
            case BLOCKED_INBOUND ->
                    victim -> FaultCatalogue.cut(victim, servers.cluster().inbound(victim));
            case BLOCKED_OUTBOUND ->
                    victim -> FaultCatalogue.cut(victim, servers.cluster().outbound(victim));
            case FLIPPED_LOG -> damage(FLIPPED, FileSort.LOG);
            case CUT_LOG -> damage(CUT, FileSort.LOG);
            case MISSING_LOG -> damage(MISSING, FileSort.LOG);
            case FLIPPED_VOTE -> damage(FLIPPED, FileSort.VOTE);
            case CUT_VOTE -> damage(CUT, FileSort.VOTE);
            case MISSING_VOTE -> damage(MISSING, FileSort.VOTE);
            case FLIPPED_TABLE -> damage(FLIPPED, FileSort.TABLE);
            case CUT_TABLE -> damage(CUT, FileSort.TABLE);
            case MISSING_TABLE -> damage(MISSING, FileSort.TABLE);
            case FLIPPED_MANIFEST -> damage(FLIPPED, FileSort.MANIFEST);
            case CUT_MANIFEST -> damage(CUT, FileSort.MANIFEST);
            case MISSING_MANIFEST -> damage(MISSING, FileSort.MANIFEST);
        };
    }

    /// The victim returns after a purge. etcd replicates from memory, so only the copy of the state
    /// shows its purge.
    private AppliedFault kill(LocalMember victim) throws IOException {
        StatusResponse last =
                victim.call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
                        .value()
                        .orElseThrow(() -> new IOException(victim + " has no status"));
        var _ = victim.tryClaim();
        AppliedFault killed = FaultCatalogue.kill(victim);
        int logged = victim.process().logText().length();
        var purged = new AtomicBoolean();
        return AppliedFault.of(victim, () -> purged.set(purgeWithout(victim, last)))
                .followedBy(killed.remedy())
                .followedBy(victim::release)
                .shownBy(
                        victim.program().isEtcd()
                                ? () ->
                                        victim.process()
                                                        .logText()
                                                        .indexOf("applied snapshot", logged)
                                                >= 0
                                : purged::get);
    }

    /// Leme purges whole segments, and begins one with each term. So a killed leader needs just the
    /// first entry that is left, and a follower an earlier one.
    ///
    /// @return whether members of Leme have purged the victim's last entry
    private boolean purgeWithout(LocalMember victim, StatusResponse last)
            throws IOException, InterruptedException {
        List<LocalMember> others = servers.cluster().others(victim);
        if (last.getLeader() != victim.id()) {
            boolean firstLed = last.getLeader() == others.getFirst().id();
            servers.assign(firstLed ? others.getLast() : others.getFirst(), VictimRole.LEADER);
        }
        servers.advanceLog(others.getFirst());
        return !victim.program().isEtcd()
                && Polling.until(
                        servers.plan().bound(),
                        () ->
                                others.stream()
                                        .allMatch(each -> firstIndex(each) > last.getRaftIndex()));
    }

    private static long firstIndex(LocalMember member) {
        return FileDamage.filesIn(member.logDirectory(), SEGMENT.asMatchPredicate()).stream()
                .map(file -> SEGMENT.matcher(file.getFileName().toString()).replaceFirst("$1"))
                .mapToLong(Long::parseLong)
                .min()
                .orElse(0);
    }

    /// The keys of the clients are in memory. So a transaction compares values that are only in
    /// table files, which each member has to read to apply it.
    private MemberFault hangReads() throws IOException, InterruptedException {
        String prefix = "cold/" + servers.uniqueName() + "/";
        for (int i = 0; i < COLD_VALUES; i++) {
            servers.put(anyMember(), prefix + i, randomValue(LARGE_VALUE_BYTES));
        }
        servers.advanceLog(anyMember());
        ByteString keys = ByteString.copyFromUtf8(prefix);
        var txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(keys)
                .setRangeEnd(Loads.endOfPrefix(keys))
                .setTarget(Compare.CompareTarget.VALUE)
                .setResult(Compare.CompareResult.NOT_EQUAL)
                .setValue(randomValue(LARGE_VALUE_BYTES));
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(keys);
        return victim -> {
            AppliedFault fault = FaultCatalogue.hangReads(victim);
            var _ = beside(victim).call(KVGrpc.getTxnMethod(), txn.build());
            return fault;
        };
    }

    /// Large values use up what the victim has allocated in advance, until it complains.
    private AppliedFault fillDisk(LocalMember victim) throws IOException {
        AppliedFault full = FaultCatalogue.fillDisk(victim, 0);
        return full.keptUpBy(() -> {
            if (!full.evidence().getAsBoolean()) {
                var _ = beside(victim).put("filler", randomValue(LARGE_VALUE_BYTES));
            }
        });
    }

    private MemberFault damage(FileDamage kind, FileSort sort)
            throws IOException, InterruptedException {
        ByteString value = randomValue(MARKED_VALUE_BYTES);
        String key = "marked/" + servers.uniqueName();
        if (sort == FileSort.TABLE) {
            servers.put(anyMember(), key, value);
            servers.advanceLog(anyMember());
        }
        return victim -> {
            if (sort == FileSort.LOG) {
                // Only now, so that no purge takes it. The second put proves that it is not torn.
                servers.put(victim, key, value);
                servers.put(victim, "filler", ByteString.EMPTY);
            }
            return FaultCatalogue.damage(victim, () -> sort.damage(victim, kind, value));
        };
    }

    private LocalMember anyMember() {
        return servers.cluster().leader().orElse(servers.cluster().members().getFirst());
    }

    private LocalMember beside(LocalMember victim) {
        return servers.cluster().others(victim).getFirst();
    }

    /// Compression leaves it as it is.
    private static ByteString randomValue(int bytes) {
        byte[] value = new byte[bytes];
        new SplittableRandom().nextBytes(value);
        return ByteString.copyFrom(value);
    }
}
