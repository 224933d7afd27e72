package io.leme.store.server.repair;

import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.base.DamagedDataException.Part;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.checkpoint.RepairSource;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.log.LogInspection;
import io.leme.store.ratis.log.LogRepair;
import io.leme.store.ratis.log.UnusableLogException;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.files.StateDirectory;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repairs the damage that a [DamageJournal] has noted, at the start of a member. A finding stays
/// until its repair is complete, so a repair that is interrupted is repeated.
///
/// - A damaged state is replaced by a verified copy from any member, with or without a quorum. The
///   member keeps all that it has acknowledged, so it votes at once.
/// - A damaged log is repaired without the others where this member has the same data twice.
///   Otherwise its entries are given up, once the others have shown a quorum.
///
/// Test: `SelfRepairTest`.
public final class SelfRepair {
    private static final Logger LOG = LoggerFactory.getLogger(SelfRepair.class);
    private static final Duration LIMIT_PERIOD = Duration.ofDays(1);
    private static final int MAX_COPIES = 3;

    /// Long enough for the others to elect a leader, also if they start at the same time.
    private static final int WAITED_ELECTION_TIMEOUTS = 20;

    private final RatisSettings settings;
    private final List<Member> others;
    private final Path state;
    private final DamageJournal journal;
    private final int maxRepairs;
    private final LogRepair log;

    /// @param others a member may be listed with several addresses
    /// @param state the root of a [StateDirectory]
    /// @param maxRepairs within a day
    public SelfRepair(
            RatisSettings settings,
            List<Member> others,
            Path state,
            DamageJournal journal,
            int maxRepairs) {
        this.settings = settings;
        this.others = others;
        this.state = state;
        this.journal = journal;
        this.maxRepairs = maxRepairs;
        this.log = new LogRepair(settings);
    }

    /// Returns when no finding is left. The state comes first, because a newer one may cover the
    /// damage of the log.
    ///
    /// @throws IOException when damage stays. Its message says what an operator can do.
    public void run() throws IOException {
        for (Part part : List.of(Part.STATE, Part.LOG)) {
            Optional<String> finding = journal.finding(part);
            if (finding.isPresent()) {
                repair(part, finding.get());
            }
        }
    }

    private void repair(Part part, String finding) throws IOException {
        String name = DamageJournal.nameOf(part);
        try {
            requireAllowed();
            log.restoreMetadata();
            String how =
                    switch (part) {
                        case STATE -> repairState();
                        case LOG -> repairLog();
                    };
            journal.repaired(part, finding);
            LOG.warn("repaired the {} {}", name, how);
        } catch (IOException obstacle) {
            if (!isIntact()) {
                // Without a cause, because that would count as a new finding.
                throw new IOException(
                        "the %s is damaged (%s), and is not repaired, because %s. %s"
                                .formatted(
                                        name,
                                        finding,
                                        obstacle.getMessage(),
                                        wayOut(settings.self(), others)));
            }
            LOG.warn("the files pass all checks now, so this finding is dropped: {}", finding);
            journal.dismiss(part);
        }
    }

    /// The commands for a member that cannot use its files.
    public static String wayOut(long self, List<Member> others) {
        String restore =
                "restore a backup into a new directory with 'leme restore' or"
                        + " 'leme snapshot restore'";
        if (others.isEmpty()) {
            return "To recover, " + restore;
        }
        return """
        If the other members run, start this one again, or replace it by one with another \
        directory: 'leme member remove' and 'invite' for 'leme up' on several machines, \
        'etcdctl member remove %x' and 'add' for 'leme store'. If they cannot get a quorum, \
        start an intact member with --force-new-cluster, or %s\
        """
                .formatted(self, restore);
    }

    private void requireAllowed() throws IOException {
        long repairs = journal.repairsWithin(LIMIT_PERIOD);
        if (repairs >= maxRepairs) {
            throw new IOException(
                    "--max-repairs is %d, and there were %d in the last day"
                            .formatted(maxRepairs, repairs));
        }
    }

    private String repairState() throws IOException {
        BackendFactory backends = RocksBackend::open;
        try (var source = new RepairSource(settings, others, lineage())) {
            List<Member> failed = new ArrayList<>();
            while (true) {
                Member member = await(() -> source.findState(failed), "has a state that fits");
                try {
                    source.fetch(
                            member,
                            copy -> backends.openVerified(copy).close(),
                            new StateDirectory(state)::replaceDamaged);
                    return "with a copy from member " + Long.toHexString(member.id());
                } catch (IOException | StorageException | UncheckedIOException failure) {
                    failed.add(member);
                    if (failed.size() >= Math.max(MAX_COPIES, others.size())) {
                        throw new IOException("no copy succeeds: " + failure.getMessage(), failure);
                    }
                    LOG.warn("the state is copied again: {}", failure.getMessage());
                    // Outlasts the pause that follows a failed transfer.
                    LockSupport.parkNanos(Duration.ofSeconds(failed.size()).toNanos());
                }
            }
        }
    }

    private String repairLog() throws IOException {
        LogPosition durable = verifyState();
        log.dropCoveredDamage(durable);
        try {
            new LogInspection(settings, durable).run();
            return "from this member's own files";
        } catch (UnusableLogException lost) {
            try (var source = new RepairSource(settings, others, lineage())) {
                log.dropEntries(source.termOf(await(source::findQuorum, "confirms a quorum")));
            }
            return "by setting its entries aside; this member does not vote until it is refilled";
        }
    }

    private Member await(Supplier<Optional<Member>> search, String condition) throws IOException {
        if (others.isEmpty()) {
            throw new IOException("there is no other member");
        }
        Duration timeout = Duration.ofMillis(settings.timing().electionMillis());
        long deadline = Ticker.SYSTEM.nanos() + WAITED_ELECTION_TIMEOUTS * timeout.toNanos();
        LOG.info("the repair waits for a member that {}", condition);
        do {
            Optional<Member> found = search.get();
            if (found.isPresent()) {
                return found.get();
            }
            LockSupport.parkNanos(timeout.toNanos() / 2);
        } while (Ticker.SYSTEM.nanos() - deadline < 0);
        throw new IOException("no other member of this release " + condition);
    }

    /// Keeps a member that has diverged from giving up its data, unless its lineage is unreadable.
    private Lineage lineage() {
        if (!Files.exists(new StateDirectory(state).current())) {
            return Lineage.NONE;
        }
        try (var opened = new Applier(state, RocksBackend::open, ApplyObserver.NONE)) {
            return opened.lineage();
        } catch (StorageException | UncheckedIOException unreadable) {
            LOG.warn("the lineage of the damaged state is unknown: {}", unreadable.getMessage());
            return Lineage.NONE;
        }
    }

    /// An operator may have put good files back, or the fault may have been in memory.
    private boolean isIntact() {
        try {
            if (!Files.exists(new StateDirectory(state).current())) {
                return false;
            }
            new LogInspection(settings, verifyState()).run();
            return true;
        } catch (IOException | StorageException | UncheckedIOException damaged) {
            return false;
        }
    }

    /// Reads the whole state, and returns its position.
    private LogPosition verifyState() throws InterruptedIOException {
        try (var opened = new Applier(state, RocksBackend::open, ApplyObserver.NONE)) {
            // Thread.sleep throws if the thread is interrupted, so a shutdown ends the check.
            opened.verify(_ -> Thread.sleep(Duration.ZERO));
            return opened.durable();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the start was interrupted");
        }
    }
}
