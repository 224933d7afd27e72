package io.leme.launcher.terminal.key;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.history.Change;
import io.leme.client.history.ChangesPage;
import io.leme.client.history.ChangesQuery;
import io.leme.client.history.Location;
import io.leme.client.history.Locator;
import io.leme.client.history.Moment;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.RangeResult;
import io.leme.launcher.terminal.api.TerminalFailure;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the past of a key or a range in pages. All methods throw [StoreException].
public record SelectedKeys(LemeClient client, KeyRange range) {
    private static final int FIRST_PAGE_KEYS = 32;
    private static final int MAX_PAGE_KEYS = 5000;
    private static final int PAGE_BYTES = 4 << 20;

    /// The oldest and the newest revision of the store.
    public Location bounds() {
        return client.history().locate(Locator.newest());
    }

    /// The newest revision, from a read that etcd serves too.
    public long revision() {
        return client.kv().range(range, RangeOptions.standard().withLimit(1)).revision();
    }

    /// Whether one of the keys exists now.
    public boolean exist() {
        return client.kv().range(range, RangeOptions.standard().withLimit(1)).first().isPresent();
    }

    /// Whether one of the keys exists or has a history. False if that can't be found out.
    public boolean areKnown() {
        try {
            return exist()
                    || read(changes().newestFirst().keysOnly().limit(1)).findAny().isPresent();
        } catch (StoreException _) {
            return false;
        }
    }

    /// @param moment `now`, `oldest`, a revision, or a time in RFC 3339
    /// @return empty if it is compacted, or before the first revision that has a time
    /// @throws TerminalFailure for a time at which a standby was behind its source
    public Optional<Moment> locate(String moment) {
        Optional<Moment> found = find(moment, client.history()::locate);
        Optional<Moment> copied = found.isEmpty() ? lowerBound(moment) : Optional.empty();
        if (copied.isPresent()) {
            throw new TerminalFailure(
                    "the state at that time is unknown, because the store was behind its source",
                    "Name a revision; it had copied revision " + copied.get().revision() + ".");
        }
        return found;
    }

    /// As [#locate], but for such a time returns what the standby had copied.
    public Optional<Moment> lowerBound(String moment) {
        return find(moment, client.history()::locateByArrival);
    }

    private Optional<Moment> find(String moment, Function<Locator, Location> history) {
        try {
            return switch (moment) {
                case "now" -> Optional.of(bounds().newest());
                case "oldest" -> Optional.of(bounds().oldest());
                default -> Optional.ofNullable(history.apply(locator(moment)).found());
            };
        } catch (StoreException failure) {
            if (failure.is(ErrorReason.COMPACTED)) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private static Locator locator(String moment) {
        if (moment.contains(":")) {
            Instant time = Instant.parse(moment);
            return Locator.time(time.isBefore(Instant.EPOCH) ? Instant.EPOCH : time);
        }
        return Locator.revision(Long.parseLong(moment));
    }

    public ChangesQuery changes() {
        return ChangesQuery.of(range);
    }

    /// Fetches each page when the stream reaches it.
    public Stream<Change> read(ChangesQuery query) {
        return Stream.iterate(
                        Optional.of(client.history().changes(query)),
                        Optional::isPresent,
                        page ->
                                page.map(ChangesPage::next)
                                        .map(query::startingAt)
                                        .map(client.history()::changes))
                .flatMap(page -> page.orElseThrow().changes().stream());
    }

    /// Passes on the keys of a revision in their order. Revision 0 is the present.
    public void readAt(long revision, Consumer<KeyValue> reader) {
        var keys = new Pages(this, revision);
        while (keys.peek() != null) {
            reader.accept(keys.take());
        }
    }

    /// Passes on the keys whose values or leases differ between two revisions, in their order.
    public void compare(long from, long to, Consumer<KeyTransition> reader) {
        var earlier = new Pages(this, from);
        var later = new Pages(this, to);
        while (true) {
            ByteSequence left = earlier.peek();
            ByteSequence right = later.peek();
            ByteSequence key =
                    left == null || (right != null && right.compareTo(left) < 0) ? right : left;
            if (key == null) {
                return;
            }
            var transition =
                    new KeyTransition(
                            key,
                            Objects.equals(key, left) ? earlier.take() : null,
                            Objects.equals(key, right) ? later.take() : null);
            if (transition.differs()) {
                reader.accept(transition);
            }
        }
    }

    /// A range has no limit in bytes, so the size of each page follows from the one before.
    private static final class Pages {
        private final LemeClient client;
        private final Deque<KeyValue> page = new ArrayDeque<>();
        private RangeOptions options;
        private @Nullable KeyRange rest;
        private long limit = FIRST_PAGE_KEYS;

        Pages(SelectedKeys keys, long revision) {
            this.client = keys.client;
            this.options =
                    RangeOptions.standard().withRevision(revision).withSerializable(revision > 0);
            this.rest = keys.range;
        }

        /// The next key; null at the end.
        @Nullable ByteSequence peek() {
            while (page.isEmpty() && rest != null) {
                fetch(rest);
            }
            return page.isEmpty() ? null : page.element().key();
        }

        KeyValue take() {
            return page.remove();
        }

        private void fetch(KeyRange keys) {
            try {
                RangeResult result = client.kv().range(keys, options.withLimit(limit));
                if (options.revision() == 0) {
                    options = options.withRevision(result.revision());
                }
                page.addAll(result.kvs());
                rest = result.more() ? keys.after(page.getLast().key()) : null;
                long bytes = page.stream().mapToLong(each -> KeyTransition.bytes(each)).sum();
                limit =
                        Math.clamp(
                                limit * PAGE_BYTES / (bytes + 1),
                                1,
                                Math.min(2 * limit, MAX_PAGE_KEYS));
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.RESOURCE_EXHAUSTED || limit == 1) {
                    throw failure;
                }
                limit = 1;
            }
        }
    }
}
