package io.leme.store.lives;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.Voter.History;
import io.leme.store.lives.LifeNetwork.Access;
import io.leme.store.ratis.Cluster;
import io.leme.store.ratis.RatisNode;
import io.leme.store.ratis.checkpoint.RepairSource;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.config.RatisSettings.Retention;
import io.leme.store.ratis.config.RatisSettings.Timing;
import io.leme.store.ratis.config.RatisSettingsFixture;
import io.leme.store.server.repair.DamageJournal;
import io.leme.store.server.repair.SelfRepair;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.files.StateDirectory;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.Campaign;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.function.CheckedRunnable;

/// A member of a [Life], with a supervisor that repairs and restarts it. Only a member whose files
/// the life has damaged may fail.
///
/// Each run has a directory of its own, because threads of the last one may still write.
///
/// Threads: that of the life.
final class LifeMember {
    private static final Timing TIMING = new Timing(100, 500);
    private static final int MAX_REPAIRS = 3;

    private final int id;
    private final long cluster;
    private final Path root;
    private final Retention retention;
    private final LifeNetwork network;
    private final List<Member> members;

    private Optional<Run> current = Optional.empty();
    private int runs;
    private boolean wanted;
    private boolean damaged;
    private boolean isNew = true;
    private String lastFailure = "none";

    /// What the member knew when its last run ended.
    private long committed = -1;

    private long term;

    /// The member from a start to its end.
    record Run(Applier state, RatisNode node, List<Throwable> failures, long committedAtStart) {
        RaftServer.Division division() {
            return Cluster.divisionOf(node);
        }

        RaftLog log() {
            return division().getRaftLog();
        }

        long receivedCopies() {
            return node.peerStats().peers().values().stream()
                    .mapToLong(peer -> peer.receivedSnapshots().successes())
                    .sum();
        }
    }

    LifeMember(int id, long cluster, Path root, Retention retention, LifeNetwork network) {
        this.id = id;
        this.cluster = cluster;
        this.root = root;
        this.retention = retention;
        this.network = network;
        members = network.membersSeenBy(id);
    }

    int id() {
        return id;
    }

    boolean isReachable() {
        return network.reaches(id);
    }

    boolean wasDamaged() {
        return damaged;
    }

    Run run() {
        return current.orElseThrow();
    }

    /// Ends a partition, or has the next [#supervise] start the member.
    void bringBack() {
        wanted = true;
        current.ifPresent(_ -> network.set(id, Access.FULL));
    }

    void supervise() throws IOException {
        if (current.isPresent() && !run().failures.isEmpty()) {
            crash();
            wanted = true;
        }
        if (wanted && current.isEmpty()) {
            try {
                start();
            } catch (IOException | RuntimeException failure) {
                failed(failure);
            }
        }
    }

    private void start() throws IOException {
        Files.createDirectories(home());
        network.set(id, Access.OUTGOING);
        List<Member> others = members.stream().filter(other -> other.id() != id).toList();
        new SelfRepair(settings(), others, stateRoot(), journal(), MAX_REPAIRS).run();
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        var state = new Applier(stateRoot(), RocksBackend::open, ApplyObserver.NONE, failures::add);
        RatisNode node;
        try {
            node =
                    RatisNode.open(
                            settings(),
                            state,
                            (reason, cause) -> failures.add(new IOException(reason, cause)),
                            retention,
                            Ticker.SYSTEM,
                            Ticker.SYSTEM);
        } catch (IOException | RuntimeException failure) {
            state.close();
            throw failure;
        }
        long known = Cluster.divisionOf(node).getRaftLog().getLastCommittedIndex();
        current = Optional.of(new Run(state, node, failures, known));
        if (isNew) {
            isNew = false;
            node.voter().neverRan();
        }
        assertNothingForgotten();
        network.set(id, Access.FULL);
    }

    /// Checked before a leader can refill the member, which would hide the loss.
    private void assertNothingForgotten() {
        assertThat(run().division().getInfo().getCurrentTerm())
                .as("the term of member %d after its start", id)
                .isGreaterThanOrEqualTo(term);
        if (run().node.voter().history() == History.INTACT) {
            assertThat(run().log().getNextIndex() - 1)
                    .as("the last entry of member %d, which votes after its start", id)
                    .isGreaterThanOrEqualTo(committed);
        }
    }

    /// Loses all that is only in memory.
    void crash() throws IOException {
        network.set(id, Access.NONE);
        end(() -> {});
    }

    /// Hands the leadership over, and flushes the state.
    void stop() throws IOException {
        end(this::close);
    }

    private void end(CheckedRunnable<IOException> beforeImage) throws IOException {
        wanted = false;
        if (current.isEmpty()) {
            return;
        }
        List<Throwable> failures = run().failures;
        committed = run().log().getLastCommittedIndex();
        term = run().state.applied().term();
        beforeImage.run();
        network.set(id, Access.NONE);
        Optional<Throwable> failure = failures.stream().findFirst();
        Path last = home();
        runs++;
        CrashImage.copy(last, home());
        network.resetConnectionsOf(id);
        discard();
        failure.ifPresent(this::failed);
    }

    /// Frees the threads and the memory of the present run, without a handover.
    void discard() throws IOException {
        if (current.isPresent()) {
            Campaign.resign(run().division());
            close();
        }
    }

    private void close() throws IOException {
        Run run = run();
        current = Optional.empty();
        try (var _ = run.state) {
            run.node.close();
        } catch (StorageException failure) {
            run.failures.add(failure);
        }
    }

    /// Copies the files of the running member, or else none, for [#returnToImage].
    void takeImage(boolean empty) throws IOException {
        if (!empty) {
            CrashImage.copy(home(), image());
        }
    }

    /// For a member that is down. With an empty disk it is told that it is new, as the others
    /// would.
    void returnToImage() throws IOException {
        runs++;
        committed = -1;
        term = 0;
        isNew = !Files.exists(image());
        if (!isNew) {
            Files.move(image(), home());
        }
    }

    private Path image() {
        return root.resolve("member" + id + "-image");
    }

    /// Whether a repair of this member's state could take that of `other`.
    boolean findsStateAt(LifeMember other) throws IOException {
        try (var source =
                new RepairSource(settings(), List.of(members.get(other.id)), Lineage.NONE)) {
            return source.findState(List.of()).isPresent();
        }
    }

    String damage(RandomDamage damage) throws IOException {
        damaged = true;
        return damage.applyIn(
                List.of(new StateDirectory(stateRoot()).current(), settings().segments()));
    }

    /// Reads all files, as the scrubber does.
    void scrub() throws InterruptedException {
        try {
            run().state.verify(_ -> {});
            run().node.verification().run(_ -> Duration.ZERO);
        } catch (IOException | StorageException found) {
            run().failures.add(found);
        }
    }

    private void failed(Throwable failure) {
        if (!damaged) {
            throw new AssertionError("member " + id + " fails without damage: " + failure, failure);
        }
        lastFailure = failure.toString();
        var _ = journal().note(failure);
    }

    private Path home() {
        return root.resolve("member" + id + "-run" + runs);
    }

    private Path stateRoot() {
        return home().resolve("state");
    }

    private DamageJournal journal() {
        return new DamageJournal(home(), InstantSource.system());
    }

    private RatisSettings settings() {
        return new RatisSettingsFixture(
                        home().resolve("raft"),
                        id,
                        cluster,
                        members,
                        members.get(id).address(),
                        TIMING,
                        Optional.empty())
                .settings();
    }

    @Override
    public String toString() {
        return "member %d: %s; last failure: %s"
                .formatted(
                        id,
                        current.map(run -> run.division() + ", applied " + run.state.applied())
                                .orElse("down"),
                        lastFailure);
    }
}
