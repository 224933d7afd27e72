package io.leme.bench.verify.matrix;

import static io.leme.testbed.cluster.FileDamage.Kind.CUT;
import static io.leme.testbed.cluster.FileDamage.Kind.FLIPPED;
import static io.leme.testbed.cluster.FileDamage.Kind.MISSING;

import com.google.protobuf.ByteString;
import io.leme.testbed.cluster.FaultyMember;
import io.leme.testbed.cluster.FileDamage;
import io.leme.testbed.cluster.Link;
import io.leme.testbed.cluster.MemberCalls;
import io.leme.testbed.cluster.ProcFiles;
import io.leme.testbed.cluster.StoreUnderTest;
import io.leme.testbed.cluster.SyscallInjection;
import io.leme.testbed.fault.Fault;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Polling;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import io.leme.wire.rpc.TxnRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/// Prepares and begins each [MatrixFault].
record CellFaults(Testbed servers) {
    private static final Duration SLOW_SYNC = Duration.ofMillis(500);
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+).*");
    private static final Pattern NO_SPACE = Pattern.compile("(?i)\\b(no)?space\\b|\\bfull\\b");
    private static final int MARKED_VALUE_BYTES = 1000;
    private static final int LARGE_VALUE_BYTES = 64 << 10;
    private static final int COLD_VALUES = 8;

    /// A prepared fault.
    interface Trigger {
        CellFault begin(FaultyMember victim) throws IOException, InterruptedException;
    }

    private interface Tracer {
        SyscallInjection attach(FaultyMember victim) throws IOException, InterruptedException;
    }

    /// Writes the data that the fault needs.
    Trigger prepare(MatrixFault fault) throws IOException, InterruptedException {
        return switch (fault) {
            case KILL -> this::kill;
            case PAUSE -> CellFaults::pause;
            case SLOW_SYNC -> traced(victim -> SyscallInjection.delaySyncs(victim, SLOW_SYNC));
            case HUNG_SYNC ->
                    traced(victim -> SyscallInjection.delaySyncs(victim, SyscallInjection.HANG));
            case HUNG_READ -> hangReads();
            case IO_ERROR -> traced(victim -> SyscallInjection.failSyncs(victim, false));
            case FULL_DISK -> this::fillDisk;
            case BLOCKED_INBOUND -> victim -> block(servers.cluster().inbound(victim));
            case BLOCKED_OUTBOUND -> victim -> block(servers.cluster().outbound(victim));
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

    /// The victim returns after a purge. Leme purges whole segments, and begins one with each term.
    /// So a killed leader needs just the first entry that is left, and a follower an earlier one.
    private CellFault kill(FaultyMember victim) throws IOException {
        StatusResponse last =
                new MemberCalls(victim)
                        .call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
                        .value()
                        .orElseThrow(() -> new IOException(victim + " has no status"));
        var _ = victim.tryClaim();
        victim.process().kill();
        int logged = logOf(victim).length();
        List<FaultyMember> others = servers.cluster().others(victim);
        return new CellFault() {
            private boolean purged;

            @Override
            public void end() throws IOException, InterruptedException {
                if (last.getLeader() != victim.id()) {
                    boolean firstLed = last.getLeader() == others.getFirst().id();
                    servers.assign(
                            firstLed ? others.getLast() : others.getFirst(), VictimRole.LEADER);
                }
                servers.advanceLog(others.getFirst());
                purged =
                        !servers.plan().isEtcd()
                                && Polling.until(
                                        servers.plan().bound(),
                                        () ->
                                                others.stream()
                                                        .allMatch(other ->
                                                                firstIndex(other)
                                                                        > last.getRaftIndex()));
                victim.start();
                victim.release();
            }

            // etcd replicates from memory, so only the copy of the state shows its purge.
            @Override
            public boolean tookEffect() throws IOException {
                return servers.plan().isEtcd()
                        ? logOf(victim).indexOf("applied snapshot", logged) >= 0
                        : purged;
            }
        };
    }

    private static long firstIndex(FaultyMember member) {
        return FileDamage.filesIn(
                        StoreUnderTest.Product.LEME.logOf(member), SEGMENT.asMatchPredicate())
                .stream()
                .map(file -> SEGMENT.matcher(file.getFileName().toString()).replaceFirst("$1"))
                .mapToLong(Long::parseLong)
                .min()
                .orElse(0);
    }

    private static String logOf(FaultyMember member) throws IOException {
        return Files.readString(member.process().log(), StandardCharsets.ISO_8859_1);
    }

    private static CellFault pause(FaultyMember victim) throws IOException {
        victim.process().pause();
        String status = victim.process().pid() + "/status";
        return until(
                victim.process()::resume, () -> ProcFiles.read(status).contains("T (stopped)"));
    }

    private static CellFault block(List<Link> firewalls) {
        firewalls.forEach(Link::cut);
        return until(
                () -> firewalls.forEach(Link::heal),
                () -> firewalls.stream().anyMatch(Link::holdsBytes));
    }

    /// @param evidence asked just before the remedy
    private static CellFault until(Fault.Step remedy, BooleanSupplier evidence) {
        return new CellFault() {
            private boolean seen;

            @Override
            public void end() throws IOException, InterruptedException {
                seen = evidence.getAsBoolean();
                remedy.run();
            }

            @Override
            public boolean tookEffect() {
                return seen;
            }
        };
    }

    private static Trigger traced(Tracer tracer) {
        return victim -> {
            victim.allowExit();
            SyscallInjection first = tracer.attach(victim);
            return new CellFault() {
                private SyscallInjection injection = first;
                private boolean hit;

                @Override
                public void sustain() throws IOException, InterruptedException {
                    if (!injection.strace().isAlive() && victim.isAlive()) {
                        end();
                        victim.allowExit();
                        injection = tracer.attach(victim);
                    }
                }

                @Override
                public void end() {
                    hit |= injection.hasHit();
                    injection.close();
                }

                @Override
                public boolean tookEffect() {
                    return hit;
                }
            };
        };
    }

    /// The keys of the clients are in memory. So a transaction compares values that are only in
    /// table files, which each member has to read to apply it.
    private Trigger hangReads() throws IOException, InterruptedException {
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
            CellFault fault = traced(SyscallInjection::hangReads).begin(victim);
            var _ = callsBeside(victim).call(KVGrpc.getTxnMethod(), txn.build());
            return fault;
        };
    }

    /// Another program takes all space, also what the victim frees. Large values use up what the
    /// victim has allocated in advance, until it complains.
    private CellFault fillDisk(FaultyMember victim) throws IOException {
        int logged = logOf(victim).length();
        victim.disk().fill(0);
        return new CellFault() {
            @Override
            public void sustain() throws IOException {
                if (Files.getFileStore(victim.dataDirectory()).getUsableSpace() > 1 << 20) {
                    victim.disk().fill(0);
                }
                if (!tookEffect()) {
                    var _ = callsBeside(victim).put("filler", randomValue(LARGE_VALUE_BYTES));
                }
            }

            @Override
            public void end() throws IOException {
                victim.disk().free();
            }

            @Override
            public boolean tookEffect() throws IOException {
                return NO_SPACE.matcher(logOf(victim)).find(logged);
            }
        };
    }

    /// The victim is killed first and started afterwards, so that no cache hides the damage.
    private Trigger damage(FileDamage.Kind kind, FileSort sort)
            throws IOException, InterruptedException {
        ByteString value = randomValue(MARKED_VALUE_BYTES);
        String key = "marked/" + servers.uniqueName();
        if (sort == FileSort.TABLE) {
            servers.put(anyMember(), key, value);
            servers.advanceLog(anyMember());
        }
        return victim -> {
            if (sort == FileSort.LOG) {
                // Only now, so that no purge takes it. The second put proves that it is no torn
                // write.
                servers.put(victim, key, value);
                servers.put(victim, "filler", ByteString.EMPTY);
            }
            victim.process().kill();
            List<FileDamage> damage =
                    sort.damage(victim, servers.plan().store().product(), kind, value);
            victim.start();
            return new DamagedFiles(damage);
        };
    }

    private record DamagedFiles(List<FileDamage> all) implements CellFault {
        @Override
        public boolean tookEffect() {
            return !all.isEmpty();
        }

        @Override
        public boolean remains() throws IOException {
            for (FileDamage damage : all) {
                if (damage.remains()) {
                    return true;
                }
            }
            return false;
        }
    }

    private FaultyMember anyMember() {
        return servers.cluster().leader().orElse(servers.cluster().members().getFirst());
    }

    private MemberCalls callsBeside(FaultyMember victim) {
        return new MemberCalls(servers.cluster().others(victim).getFirst());
    }

    /// Compression leaves it as it is.
    private static ByteString randomValue(int bytes) {
        byte[] value = new byte[bytes];
        new SplittableRandom().nextBytes(value);
        return ByteString.copyFrom(value);
    }
}
