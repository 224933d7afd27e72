package io.leme.store.archive.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.DurableFiles;
import io.leme.store.apply.StateRestore;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.Timeline;
import io.leme.store.archive.restore.ArchiveReader;
import io.leme.store.archive.restore.PointInTimeRestore;
import io.leme.store.archive.restore.RestoreLog;
import io.leme.store.archive.restore.RestorePoint;
import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.Table;
import io.leme.store.storage.files.StateDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/// Some minutes of clusters that write to one archive, in virtual time. A seed chooses a few kinds
/// of trouble, and when each strikes. At the end all trouble is over.
final class ArchiveStory implements AutoCloseable {
    private static final int STEPS = 36;
    private static final long DAY = Duration.ofDays(1).toMillis();

    enum Trouble {
        THROTTLING,
        AWAY,
        EMPTIED,
        MOVED,
        ROLLED_BACK,
        LOST_PIECE,
        LOST_LOG,
        NEW_LEADER,
        DOWNTIME,
        CLOCK,
        RESTORE,
        SECOND_CLUSTER,
        EARLIER_RELEASE
    }

    final Random random;
    final Set<Trouble> troubles = EnumSet.noneOf(Trouble.class);
    final List<ModelledCluster> clusters = new ArrayList<>();
    final List<String> events = new ArrayList<>();
    final NavigableSet<Long> moves = new TreeSet<>();
    final AtomicLong now = new AtomicLong(1_800_000_000_000L);
    final UnreliableShare share;
    ModelledCluster main;

    private final Path scratch;
    private final Map<Trouble, Runnable> endings = new EnumMap<>(Trouble.class);

    ArchiveStory(long seed, Path scratch) throws IOException {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.scratch = Files.createDirectory(scratch.resolve("seed-" + seed));
        this.share = new UnreliableShare(random);
        for (int left = random.nextInt(4); left >= 0; left--) {
            troubles.add(pick(List.of(Trouble.values())));
        }
        if (random.nextInt(4) == 0) {
            troubles.add(Trouble.CLOCK);
        }
        if (troubles.contains(Trouble.CLOCK)) {
            // That release does not record what a wrong clock has done.
            troubles.remove(Trouble.EARLIER_RELEASE);
        }
        main = found(directory(), ModelledCluster.Contents.EMPTY);
    }

    void run() throws IOException {
        step(1000);
        for (int i = 0; i < STEPS; i++) {
            Trouble next = pick(List.copyOf(troubles));
            if (random.nextInt(5) == 0 && !endings.containsKey(next)) {
                events.add(now + " " + next);
                strike(next);
            }
            List.copyOf(endings.keySet()).stream()
                    .filter(_ -> random.nextInt(4) == 0)
                    .forEach(this::end);
            step(random.nextInt(4000, 9500));
        }
        List.copyOf(endings.keySet()).forEach(this::end);
        for (int i = 0; i < 9; i++) {
            step(9000);
        }
    }

    boolean hasOnly(Trouble... kinds) {
        return List.of(kinds).containsAll(troubles);
    }

    /// Whether the leader reads the clock in every round.
    boolean hasNoOutage() {
        return hasOnly(Trouble.CLOCK, Trouble.NEW_LEADER, Trouble.SECOND_CLUSTER);
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void step(int millis) {
        List<ModelledCluster> running = clusters.stream().filter(each -> each.alive).toList();
        now.addAndGet(millis / 2);
        for (ModelledCluster cluster : running) {
            for (int left = random.nextInt(-1, 3); left > 0; left--) {
                cluster.write();
            }
            cluster.runBackground();
        }
        now.addAndGet(millis / 2);
        running.forEach(ModelledCluster::round);
    }

    private void end(Trouble trouble) {
        events.add(now + " end of " + trouble);
        endings.remove(trouble).run();
    }

    private void strike(Trouble trouble) throws IOException {
        Map<String, byte[]> objects = share.home.objects;
        Map<String, byte[]> before = new TreeMap<>(objects);
        switch (trouble) {
            case THROTTLING -> {
                share.throttles = true;
                endings.put(trouble, () -> share.throttles = false);
            }
            case AWAY -> {
                share.goAway();
                endings.put(trouble, share::comeBack);
            }
            case EMPTIED -> objects.clear();
            case MOVED -> {
                moves.add(now.get());
                objects.clear();
                main.restart();
                main.round();
                endings.put(trouble, () -> objects.putAll(before));
            }
            case ROLLED_BACK ->
                    endings.put(
                            trouble,
                            () -> {
                                objects.clear();
                                objects.putAll(before);
                            });
            case LOST_PIECE -> losePiece();
            case LOST_LOG -> {
                main.write();
                main.loseLog();
            }
            case NEW_LEADER -> pick(List.<Runnable>of(main::restart, main::elect)).run();
            case DOWNTIME -> {
                now.addAndGet(random.nextInt(60_000));
                main.restart();
            }
            case CLOCK -> setClockWrong(main);
            case RESTORE -> replaceCluster();
            case SECOND_CLUSTER -> {
                ModelledCluster second = found(directory(), ModelledCluster.Contents.EMPTY);
                endings.put(trouble, () -> second.alive = false);
            }
            case EARLIER_RELEASE -> dropAnnex();
        }
    }

    private void losePiece() {
        String kind = pick(List.of(".base", ".segment", ".head"));
        List<String> names =
                share.home.objects.keySet().stream().filter(name -> name.endsWith(kind)).toList();
        if (!names.isEmpty()) {
            events.add(pick(names));
            share.home.objects.remove(events.getLast());
        }
    }

    /// Nothing can reveal a jump that is shorter than the outage in which it happens.
    private void setClockWrong(ModelledCluster cluster) {
        long error = pick(List.of(hasNoOutage() ? 45_000 : DAY / 24, DAY, 365 * DAY));
        cluster.setClock(random.nextBoolean() ? error : -error);
        if (random.nextInt(4) == 0) {
            cluster.restart();
        }
        cluster.write();
        endings.put(Trouble.CLOCK, () -> cluster.setClock(0));
    }

    private void replaceCluster() throws IOException {
        Path root = directory();
        ModelledCluster.Contents contents;
        try {
            contents =
                    restore(
                            new RestorePoint.End(),
                            Optional.of(main.timeline().orElseThrow(IOException::new)),
                            root);
        } catch (IOException refused) {
            events.add(refused.toString());
            return;
        }
        assertThat(main.history).containsValue(contents);
        try (Backend state = HeapBackend.open(new StateDirectory(root).current())) {
            StateRestore.DEFAULT.run(state);
        }
        main.alive = false;
        main = found(root, contents);
        main.correctTime();
    }

    /// Leaves the head as a leader of an earlier release would.
    private void dropAnnex() throws IOException {
        var pieces = new Pieces(share.home, PieceCipher.NONE);
        for (Timeline timeline : main.timeline().stream().toList()) {
            for (HeadName name : new Catalog(share.home).heads(timeline)) {
                Head head = pieces.readHead(name);
                pieces.writeHead(
                        new Head(
                                name,
                                head.clusterId(),
                                head.end(),
                                head.completeMillis(),
                                head.bases(),
                                head.gaps()));
            }
        }
        main.restart();
    }

    private ModelledCluster found(Path root, ModelledCluster.Contents contents) {
        clusters.add(new ModelledCluster(root, contents, share, now, random));
        return clusters.getLast();
    }

    Path directory() throws IOException {
        return Files.createTempDirectory(scratch, "state");
    }

    /// Runs the real restore, and reads the rows that it has written.
    ModelledCluster.Contents restore(RestorePoint point, Optional<Timeline> timeline, Path root)
            throws IOException {
        Path files = Files.createDirectory(new StateDirectory(root).current());
        try (var archive = new ArchiveReader(share.forReading(), PieceCipher.NONE, timeline)) {
            new PointInTimeRestore(
                            archive,
                            point,
                            HeapBackend::open,
                            new RestoreLog(ZoneOffset.UTC, _ -> {}, () -> 0))
                    .fill(files);
        }
        try (Backend state = HeapBackend.open(files);
                Cursor live = state.cursor(Table.LIVE, Bytes.EMPTY, null);
                Cursor leases = state.cursor(Table.LEASES, Bytes.EMPTY, null)) {
            Map<String, String> keys = new TreeMap<>();
            while (live.next()) {
                keys.put(text(live.key()), text(StoredVersion.of(live.value(), state).value()));
            }
            int count = 0;
            while (leases.next()) {
                count++;
            }
            return new ModelledCluster.Contents(
                    StatePosition.of(state.get(Table.META, StatePosition.KEY)).revision(),
                    keys,
                    count);
        }
    }

    private static String text(Bytes bytes) {
        return StandardCharsets.UTF_8.decode(bytes.toBuffer()).toString();
    }

    @Override
    public void close() {
        clusters.forEach(ModelledCluster::close);
        DurableFiles.deleteTree(scratch);
    }
}
