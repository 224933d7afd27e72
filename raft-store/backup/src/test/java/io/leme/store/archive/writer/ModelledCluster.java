package io.leme.store.archive.writer;

import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.apply.TimelineRow;
import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.archive.format.Timeline;
import io.leme.store.base.Ticker;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Envelope;
import io.leme.store.command.GrantLease;
import io.leme.store.command.MetaChange;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.MetaChange.SetTimeBack;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.CommittedLog;
import io.leme.store.consensus.LogPosition;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.files.TarReader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/// A cluster with the real state machine and the real writer of the archive, and beside them a
/// model of its contents that uses neither.
final class ModelledCluster implements ArchiveSource, CommittedLog, AutoCloseable {
    static final ArchivePolicy POLICY =
            new ArchivePolicy(Duration.ofSeconds(170), Duration.ofSeconds(35), 4, Duration.ZERO);

    /// @param leases their number, which grows without a new revision
    record Contents(long revision, Map<String, String> keys, int leases) {
        static final Contents EMPTY = new Contents(1, Map.of(), 0);
    }

    /// By the true time from which each held.
    final NavigableMap<Long, Contents> history = new TreeMap<>();

    final NavigableMap<Long, Long> clockErrors = new TreeMap<>(Map.of(0L, 0L));

    final Set<Timeline> timelines = new LinkedHashSet<>();
    final List<ArchiveProgress> processes = new ArrayList<>();
    boolean alive = true;

    /// The contents of the bases that a round has written, because it could not continue the log.
    final List<Contents> afterGaps = new ArrayList<>();

    /// The true times of the first and the last round that did not fail.
    long archivedFrom = Long.MAX_VALUE;

    long archivedTo;

    private final Path root;
    private final Bucket bucket;
    private final AtomicLong now;
    private final Random random;
    private final Applier state;
    private final NavigableMap<Long, CommittedEntry> log = new TreeMap<>();
    private final Deque<Runnable> background = new ArrayDeque<>();
    private ArchiveRounds rounds;
    private long term = 1;
    private boolean inRound;

    /// @param root has the state of `contents`, or none
    ModelledCluster(Path root, Contents contents, Bucket bucket, AtomicLong now, Random random) {
        this.root = root;
        this.bucket = bucket;
        this.now = now;
        this.random = random;
        this.state = new Applier(root, HeapBackend::open, ApplyObserver.NONE);
        history.put(now.get(), contents);
        restart();
        commit(new RaiseFormat(StateFormat.TIME_LIMITS, List.of()));
    }

    /// Another process leads. The background work of the last one may still run.
    void restart() {
        // The origin of a monotonic clock means nothing.
        long origin = random.nextLong();
        Ticker ticker = () -> origin + now.get() * 1_000_000;
        var progress = new ArchiveProgress(this, () -> Instant.ofEpochMilli(clock()), ticker);
        processes.add(progress);
        rounds =
                new ArchiveRounds(
                        new ArchiveAccess(
                                this,
                                bucket,
                                PieceCipher.NONE,
                                POLICY,
                                progress,
                                background::add,
                                ticker),
                        random);
        elect();
    }

    void elect() {
        term++;
        append(ByteBuffer.allocate(0));
    }

    void loseLog() {
        log.clear();
    }

    void setClock(long errorMillis) {
        boolean wasAhead = clock() > now.get();
        clockErrors.put(now.incrementAndGet(), errorMillis);
        if (wasAhead && errorMillis == 0) {
            correctTime();
        }
    }

    void correctTime() {
        commit(new SetTimeBack(clock()));
    }

    void write() {
        Contents last = history.lastEntry().getValue();
        long time = now.incrementAndGet();
        if (random.nextInt(3) == 0) {
            commit(new GrantLease(time, 60));
            history.put(time, new Contents(last.revision(), last.keys(), last.leases() + 1));
        } else {
            String key = "k" + random.nextInt(8);
            Map<String, String> keys = new TreeMap<>(last.keys());
            keys.put(key, "v" + time);
            commit(StateUnderTest.put(key, keys.get(key)));
            history.put(time, new Contents(last.revision() + 1, keys, last.leases()));
        }
    }

    void round() {
        ArchiveProgress progress = processes.getLast();
        long trouble = progress.failures() + progress.gaps();
        inRound = true;
        rounds.run(false);
        inRound = false;
        if (progress.failures() + progress.gaps() == trouble) {
            archivedFrom = Math.min(archivedFrom, now.get());
            archivedTo = now.get();
        }
    }

    void runBackground() {
        while (!background.isEmpty()) {
            background.remove().run();
        }
    }

    long count(ToLongFunction<ArchiveProgress> counter) {
        return processes.stream().mapToLong(counter).sum();
    }

    private long clock() {
        return now.get() + clockErrors.lastEntry().getValue();
    }

    private void commit(Command command) {
        append(
                ByteBuffer.wrap(
                        EnvelopeCodec.encode(
                                new Envelope(
                                        1,
                                        random.nextLong(),
                                        clock(),
                                        List.of(command),
                                        List.of(CommandAuthor.NONE)))));
    }

    private void append(ByteBuffer envelopes) {
        var entry = new CommittedEntry(new LogPosition(term, appliedIndex() + 1), envelopes);
        log.put(entry.position().index(), entry);
        entry.applyTo(state);
    }

    @Override
    public long clusterId() {
        return 1;
    }

    @Override
    public OptionalLong leaderTerm() {
        return OptionalLong.of(term);
    }

    @Override
    public boolean confirmLeadership(long asked) {
        return asked == term;
    }

    @Override
    public long appliedIndex() {
        return state.applied().index();
    }

    @Override
    public boolean hasStamps() {
        return true;
    }

    @Override
    public Optional<Timeline> timeline() {
        return Optional.of(state.timeline())
                .filter(id -> id != TimelineRow.NONE)
                .map(Timeline::new);
    }

    @Override
    public void beginTimeline(Optional<Timeline> previous, Timeline next) {
        timelines.add(next);
        commit(
                new MetaChange.BeginTimeline(
                        previous.map(Timeline::id).orElse(TimelineRow.NONE), next.id()));
    }

    @Override
    public CommittedLog log() {
        return this;
    }

    @Override
    public OptionalLong millisOf(CommittedEntry entry) {
        return EnvelopeCodec.firstMillis(entry.envelopes());
    }

    @Override
    public void verifyFiles(TarReader base) {}

    @Override
    public StateCopy copyState() {
        if (inRound) {
            afterGaps.add(history.lastEntry().getValue());
        }
        Path copy = root.resolve("copy");
        return new StateCopy(
                state.checkpoint(copy), state.revision(), state.position().timeMillis(), copy);
    }

    @Override
    public List<CommittedEntry> read(long first, long last, int maxEntries) {
        return log.containsKey(first)
                ? List.copyOf(log.subMap(first, Math.min(last + 1, first + maxEntries)).values())
                : List.of();
    }

    @Override
    public void keepAfter(long index) {}

    @Override
    public void close() {
        state.close();
    }
}
