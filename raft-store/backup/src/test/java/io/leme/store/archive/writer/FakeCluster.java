package io.leme.store.archive.writer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.file.DurableFiles;
import io.leme.store.archive.bucket.FaultyBucket;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.LogSegment;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.Timeline;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.CommittedLog;
import io.leme.store.consensus.LogPosition;
import io.leme.store.storage.CorruptionException;
import io.leme.store.storage.files.TarReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/// A replicated log and a clock that a test drives, with members that archive them.
final class FakeCluster {
    static final ArchivePolicy POLICY =
            new ArchivePolicy(Duration.ofHours(3), Duration.ofHours(1), 3, Duration.ZERO);

    final List<CommittedEntry> log = new CopyOnWriteArrayList<>();
    final FaultyBucket bucket;
    final AtomicLong millis;
    private final Path directory;
    private final Random random;
    volatile Optional<Timeline> timeline = Optional.empty();
    boolean hasStamps = true;
    boolean complete = true;
    long clockErrorMillis;

    /// Whether copies of the state have a damaged file. Others have no file.
    boolean damaged;

    /// Of the members that are made from now on.
    PieceCipher cipher = PieceCipher.NONE;

    private long term;

    FakeCluster(Path directory) {
        this(
                directory,
                new FaultyBucket(),
                new AtomicLong(Instant.parse("2026-01-02T00:00:00Z").toEpochMilli()),
                new Random(1));
    }

    private FakeCluster(Path directory, FaultyBucket bucket, AtomicLong millis, Random random) {
        this.directory = directory;
        this.bucket = bucket;
        this.millis = millis;
        this.random = random;
    }

    /// A cluster on copies of the data directories, with the same archive.
    FakeCluster copy() {
        var copy = new FakeCluster(directory, bucket, millis, random);
        copy.log.addAll(log);
        copy.timeline = timeline;
        copy.term = term;
        return copy;
    }

    InstantSource clock() {
        return () -> Instant.ofEpochMilli(millis.get() + clockErrorMillis);
    }

    Ticker ticker() {
        return () -> millis.get() * 1_000_000;
    }

    Member member() {
        return new Member();
    }

    void write(String... commands) {
        for (String command : commands) {
            log.add(new CommittedEntry(new LogPosition(term, log.size()), UTF_8.encode(command)));
        }
    }

    /// As a standby does for a new snapshot.
    void discardKeys() {
        timeline = Optional.empty();
        complete = false;
        write("discard", "rows");
    }

    Head head() throws IOException {
        return pieces().readHead(new Catalog(bucket).heads(timeline.orElseThrow()).getLast());
    }

    /// The entries that a restore would apply to `base`, up to the first hole.
    List<CommittedEntry> archivedAfter(BaseName base) throws IOException {
        List<CommittedEntry> entries = new ArrayList<>();
        var position = new AtomicReference<>(pieces().checkBase(base));
        new Catalog(bucket)
                .segmentsAfter(
                        base.timeline(),
                        base.index(),
                        name -> {
                            LogSegment segment = pieces().readSegment(name);
                            if (segment.continues(position.get())) {
                                entries.addAll(
                                        segment.after(position.getAndSet(segment.end()).index()));
                            }
                            return true;
                        });
        return entries;
    }

    List<CommittedEntry> logAfter(BaseName base) {
        return List.copyOf(log).subList((int) base.index() + 1, log.size());
    }

    private Pieces pieces() {
        return new Pieces(bucket, cipher);
    }

    /// Runs its background tasks at once.
    final class Member implements ArchiveSource, CommittedLog {
        final ArchiveProgress progress = new ArchiveProgress(this, clock(), ticker());
        private final ArchiveRounds rounds =
                new ArchiveRounds(
                        new ArchiveAccess(
                                this, bucket, cipher, POLICY, progress, Runnable::run, ticker()),
                        random);
        long firstInLog;
        long keptAfter = -1;
        int copies;

        /// It has applied no more than this.
        long stuckAt = Long.MAX_VALUE;

        /// The term in which it believes that it leads.
        private OptionalLong leading = OptionalLong.empty();

        Member elect() {
            leading = OptionalLong.of(++term);
            write("");
            return this;
        }

        /// Leads no longer, and knows it.
        Member stepDown() {
            leading = OptionalLong.empty();
            return this;
        }

        /// Lets a second pass before each.
        Member rounds(int count) {
            for (int i = 0; i < count; i++) {
                after(Duration.ofSeconds(1));
            }
            return this;
        }

        void stop() {
            rounds.run(true);
        }

        void after(Duration time) {
            millis.addAndGet(time.toMillis());
            rounds.run(false);
        }

        @Override
        public long clusterId() {
            return 1;
        }

        @Override
        public OptionalLong leaderTerm() {
            return leading;
        }

        @Override
        public boolean confirmLeadership(long asked) {
            return asked == term;
        }

        @Override
        public long appliedIndex() {
            return Math.min(stuckAt, log.size() - 1L);
        }

        @Override
        public boolean hasStamps() {
            return hasStamps;
        }

        @Override
        public Optional<Timeline> timeline() {
            return timeline;
        }

        @Override
        public void beginTimeline(Optional<Timeline> previous, Timeline next) {
            write("begin " + next);
            if (timeline.equals(previous)) {
                timeline = Optional.of(next);
            }
        }

        @Override
        public boolean isComplete() {
            return complete;
        }

        @Override
        public boolean discardsKeys(CommittedEntry entry) {
            return entry.envelopes().equals(UTF_8.encode("discard"));
        }

        @Override
        public CommittedLog log() {
            return this;
        }

        @Override
        public OptionalLong millisOf(CommittedEntry entry) {
            return OptionalLong.empty();
        }

        @Override
        public StateCopy copyState() throws IOException {
            copies++;
            Path copy = Files.createTempDirectory(directory, "copy");
            if (damaged) {
                Files.createFile(copy.resolve("damaged"));
            }
            return new StateCopy(log.get((int) appliedIndex()).position(), 1, 0, copy);
        }

        @Override
        public void verifyFiles(TarReader base) throws IOException {
            Path work = Files.createTempDirectory(directory, "check");
            try {
                base.inspect(
                        work,
                        Long.MAX_VALUE,
                        file -> {
                            throw new CorruptionException(file.toString());
                        });
            } finally {
                DurableFiles.deleteTree(work);
            }
        }

        @Override
        public List<CommittedEntry> read(long first, long last, int maxEntries) {
            return first < firstInLog
                    ? List.of()
                    : List.copyOf(log)
                            .subList((int) first, (int) Math.min(last + 1, first + maxEntries));
        }

        @Override
        public void keepAfter(long index) {
            keptAfter = index;
        }
    }
}
