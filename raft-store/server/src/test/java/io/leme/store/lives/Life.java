package io.leme.store.lives;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.DurableFiles;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Envelope;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.Health;
import io.leme.store.consensus.Voter.History;
import io.leme.store.lives.LifeMember.Run;
import io.leme.store.lives.LifeNetwork.Access;
import io.leme.store.mvcc.ReadView;
import io.leme.store.ratis.Cluster;
import io.leme.store.ratis.RatisNode;
import io.leme.store.ratis.config.RatisSettings.Retention;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.ratis.server.impl.Campaign;

/// One cluster from its first start through a few faults, with writes before and during each.
final class Life implements AutoCloseable {
    static final int MAX_MEMBERS = 5;

    private static final int SEGMENT_BYTES = 4096;
    private static final int MAX_WRITES = 24;

    /// A call that takes longer counts as unanswered.
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

    private enum Absence {
        CRASH,
        STOP,
        PARTITION
    }

    /// Draws the faults. Writes have a generator of their own, because their retries vary.
    private final SplittableRandom random;

    private final SplittableRandom writes;
    private final int maxValueBytes;
    private final Path root;
    private final LifeNetwork network;
    private final List<LifeMember> members = new ArrayList<>();
    private final Map<Bytes, Bytes> acknowledged = new HashMap<>();
    private final List<String> story = new ArrayList<>();
    private int keys;

    Life(long seed, Path root, List<Integer> ports) {
        this.root = root;
        random = new SplittableRandom(seed);
        writes = random.split();
        maxValueBytes = 64 << (3 * random.nextInt(3));
        int size = random.nextInt(4) == 0 ? MAX_MEMBERS : 3;
        var retention = new Retention(random.nextInt(10, 18), random.nextInt(4), SEGMENT_BYTES);
        story.add(retention.toString());
        network = new LifeNetwork(ports.subList(0, size));
        for (int id = 0; id < size; id++) {
            members.add(new LifeMember(id, seed + 1, root, retention, network));
        }
    }

    void run() throws InterruptedException {
        try {
            bringAllBack();
            Campaign.begin(members.getFirst().run().division());
            write();
            boolean withDamage = random.nextBoolean();
            for (int faults = random.nextInt(2) + (withDamage ? 0 : 1); faults > 0; faults--) {
                switch (random.nextInt(8)) {
                    case 0 -> crashAll();
                    case 1 -> transferLeadership();
                    default -> removeMinority();
                }
                if (faults > 1 && random.nextBoolean()) {
                    settle();
                }
            }
            settle();
            if (withDamage && random.nextBoolean()) {
                damageStateBesideAbsentMinority();
            } else if (withDamage) {
                damageOne();
            }
            assertWholeAndEqual();
            forkHistory();
        } catch (IOException | RuntimeException | AssertionError failure) {
            throw new AssertionError(
                    Stream.of(List.of(failure), story, members)
                            .flatMap(List::stream)
                            .map(Object::toString)
                            .collect(joining("\n  ")),
                    failure);
        }
    }

    private void crashAll() throws IOException {
        story.add("all crash");
        writeUnanswered(leader());
        members.forEach(member -> network.set(member.id(), Access.NONE));
        for (LifeMember member : members) {
            member.crash();
        }
        bringAllBack();
        write();
    }

    private void transferLeadership() {
        LifeMember leader = leader();
        int next = otherThan(leader).id();
        story.add("member " + leader.id() + " hands over to " + next);
        var _ = leader.run().node().leadership().transferTo(next, CALL_TIMEOUT);
        write();
    }

    private void removeMinority() throws IOException {
        for (int count = 1 + random.nextInt(members.size() / 2); count > 0; count--) {
            remove(leaderOrFollower());
            write();
        }
        bringAllBack();
    }

    private void remove(LifeMember member) throws IOException {
        Absence absence = Absence.values()[random.nextInt(Absence.values().length)];
        story.add(absence + " of " + member);
        if (absence == Absence.PARTITION) {
            network.set(member.id(), Access.NONE);
        }
        writeUnanswered(member);
        switch (absence) {
            case CRASH -> member.crash();
            case STOP -> member.stop();
            case PARTITION -> {}
        }
    }

    /// Damages a member that is down, or a leader from which another member is about to catch up.
    private void damageOne() throws IOException, InterruptedException {
        var damage = RandomDamage.of(random);
        boolean running = random.nextBoolean();
        if (running) {
            remove(otherThan(leader()));
            write(MAX_WRITES);
        }
        LifeMember victim = running ? leader() : leaderOrFollower();
        if (!running) {
            victim.crash();
        }
        story.add("damage to " + victim + ": " + victim.damage(damage));
        bringAllBack();
        settle();
        victim.scrub();
        settle();
    }

    /// A majority gets empty disks or older images, and goes on. The others must keep what they
    /// have, and confirm no read.
    private void forkHistory() throws IOException {
        boolean empty = random.nextInt(3) == 0;
        story.add("a majority gets " + (empty ? "empty disks" : "older images"));
        List<LifeMember> majority = members.subList(0, members.size() / 2 + 1);
        List<LifeMember> minority = members.subList(majority.size(), members.size());
        for (LifeMember member : majority) {
            member.takeImage(empty);
        }
        for (int elections = random.nextInt(3); elections > 0; elections--) {
            transferLeadership();
        }
        // Twice, because a member may not yet have noted on disk that it has applied the last
        // write.
        settle();
        settle();
        members.forEach(member -> network.set(member.id(), Access.NONE));
        for (LifeMember member : members) {
            member.crash();
        }
        for (LifeMember member : majority) {
            member.returnToImage();
            member.bringBack();
        }
        write(1 + random.nextInt(MAX_WRITES));
        Run leader = leader().run();

        bringAllBack();
        for (LifeMember member : minority) {
            RatisNode node = member.run().node();
            var read = node.readIndex().await();
            await("it diverges", () -> node.health().verdict().isSick(Health.Part.LINEAGE));
            assertThat(majority.getFirst().findsStateAt(member)).isFalse();
            var kept = member.run().state().stateHash();
            for (int i = 0; i < MAX_WRITES; i++) {
                await("the majority writes", () -> writeThrough(leader));
            }
            assertThat(member.run().state().stateHash()).isEqualTo(kept);
            assertThat(member.run().receivedCopies()).isZero();
            assertThat(read.state()).isNotEqualTo(Future.State.SUCCESS);
        }
    }

    /// Writes must go on although the rest of the cluster has no quorum without the damaged member.
    private void damageStateBesideAbsentMinority() throws IOException, InterruptedException {
        for (int count = members.size() / 2; count > 0; count--) {
            remove(leaderOrFollower());
            write(1 + random.nextInt(MAX_WRITES));
        }
        LifeMember victim = leaderOrFollower();
        writeUnanswered(victim);
        victim.crash();
        story.add("damage to " + victim + ": " + victim.damage(RandomDamage.ofState(random)));
        victim.bringBack();
        write(1);
        victim.scrub();
        write(1);
        bringAllBack();
        settle();
    }

    private void bringAllBack() {
        story.add("all come back");
        members.forEach(LifeMember::bringBack);
        await("all run", () -> members.stream().allMatch(LifeMember::isReachable));
    }

    /// Waits until all members vote and have applied the same entries, with a new one among them.
    private void settle() {
        await("a write is acknowledged", this::writeAnywhere);
        await(
                "every member catches up",
                () ->
                        members.stream().allMatch(LifeMember::isReachable)
                                && runs().allMatch(this::votesOrIsRefilled)
                                && runs().map(run -> run.state().applied()).distinct().count()
                                        == 1);
        story.add("all have caught up");
        if (members.stream().noneMatch(LifeMember::wasDamaged)) {
            members.forEach(this::assertNoNeedlessCopy);
        }
    }

    /// Does for a member that has set its log aside what its server would do.
    private boolean votesOrIsRefilled(Run run) {
        if (run.node().voter().history() == History.LOST
                && writeThrough(run)
                && succeeds(run.node().entryLog().caughtUp().thenApply(_ -> true))) {
            run.node().voter().refilled();
        }
        return run.node().voter().history() == History.INTACT;
    }

    /// The fallback to a copy would otherwise hide every defect of replication.
    private void assertNoNeedlessCopy(LifeMember member) {
        long needed = member.run().committedAtStart() + 1;
        if (members.stream()
                .filter(other -> other.id() != member.id())
                .mapToLong(other -> other.run().log().getStartIndex())
                .allMatch(first -> first >= 0 && first <= needed)) {
            assertThat(member.run().receivedCopies())
                    .as("copies of member %d, though all logs have entry %d", member.id(), needed)
                    .isZero();
        }
    }

    private void assertWholeAndEqual() throws InterruptedException {
        for (LifeMember member : members) {
            member.scrub();
            assertThat(member.run().failures()).as("failures of member %d", member.id()).isEmpty();
        }
        // An unanswered write may still arrive.
        await(
                "the states are equal",
                () -> runs().map(run -> run.state().stateHash()).distinct().count() == 1);
        try (ReadView view = members.getFirst().run().state().open()) {
            acknowledged.forEach((key, value) ->
                    assertThat(view.range(Range.of(KeyInterval.single(key))).kvs())
                            .as("the acknowledged %s", key)
                            .map(found -> found.value())
                            .containsExactly(value));
        }
    }

    private void write() {
        write(random.nextInt(MAX_WRITES));
    }

    private void write(int count) {
        story.add(count + " writes");
        for (int i = 0; i < count; i++) {
            await("a write is acknowledged", this::writeAnywhere);
        }
    }

    private boolean writeAnywhere() {
        List<Run> reachable = runs().toList();
        return findLeader().isPresent()
                && writeThrough(reachable.get(writes.nextInt(reachable.size())));
    }

    private boolean writeThrough(Run run) {
        Put put = nextPut();
        boolean committed = succeeds(submit(run, put));
        if (committed) {
            acknowledged.put(put.key(), put.value());
        }
        return committed;
    }

    /// Leaves entries in flight, or in the log of a leader that is cut off.
    private void writeUnanswered(LifeMember member) {
        for (int count = random.nextInt(-4, 8); count > 0; count--) {
            var _ = submit(member.run(), nextPut());
        }
    }

    private Put nextPut() {
        byte[] value = new byte[writes.nextInt(maxValueBytes)];
        writes.nextBytes(value);
        return new Put(Bytes.utf8("key" + ++keys), Bytes.wrap(value), 0, false, false, false);
    }

    private CompletableFuture<Boolean> submit(Run run, Put put) {
        byte[] entry = EnvelopeCodec.encode(new Envelope(1, keys, List.of(put)));
        return run.node().entryLog().submit(entry).thenApply(Outcome.Committed.class::isInstance);
    }

    private static boolean succeeds(CompletableFuture<Boolean> call) {
        return call.orTimeout(CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> false)
                .join();
    }

    private LifeMember leaderOrFollower() {
        return random.nextInt(3) > 0 ? leader() : otherThan(leader());
    }

    private LifeMember leader() {
        List<LifeMember> found = new ArrayList<>();
        await("a leader", () -> findLeader().map(found::add).isPresent());
        return found.getFirst();
    }

    private Optional<LifeMember> findLeader() {
        return reachable().filter(member -> member.run().node().leadership().isLeader()).findAny();
    }

    private LifeMember otherThan(LifeMember member) {
        List<LifeMember> others = reachable().filter(other -> other.id() != member.id()).toList();
        return others.get(random.nextInt(others.size()));
    }

    private Stream<LifeMember> reachable() {
        return members.stream().filter(LifeMember::isReachable);
    }

    private Stream<Run> runs() {
        return reachable().map(LifeMember::run);
    }

    /// Supervises the members meanwhile.
    private void await(String what, BooleanSupplier condition) {
        Cluster.eventually(
                what,
                () -> {
                    try {
                        for (LifeMember member : members) {
                            member.supervise();
                        }
                    } catch (IOException failure) {
                        throw new UncheckedIOException(failure);
                    }
                    return condition.getAsBoolean();
                });
    }

    @Override
    public void close() throws IOException {
        try (network) {
            members.forEach(member -> network.set(member.id(), Access.NONE));
            for (LifeMember member : members) {
                member.discard();
            }
        }
        Cluster.eventually("the files are deleted", this::deleteFiles);
    }

    /// A thread that sends a checkpoint can outlast its member.
    private boolean deleteFiles() {
        try {
            DurableFiles.remove(root);
            return true;
        } catch (IOException | UncheckedIOException stillWritten) {
            return false;
        }
    }
}
