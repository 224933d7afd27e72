package io.leme.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Range;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.error.StoreError;
import io.leme.store.mvcc.ChangePage.StampedEvent;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.RevisionEvents;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Random commands, and random queries of changes and ranges, against the naive key space.
///
/// `-Dmodel.rounds=N` and `-Dmodel.seed=N` run longer or elsewhere.
final class ChangeScanTest {
    private static final ChangeQuery.Limits NO_LIMITS =
            new ChangeQuery.Limits(1_000, 1 << 30, 1_000);

    private final NaiveKeySpace naive = new NaiveKeySpace();

    /// The time of each revision that has a stamp, which is also the name of its author.
    private final Map<Long, Long> times = new HashMap<>();

    @TempDir private Path root;

    @ParameterizedTest
    @CsvSource({"HEAP, 1", "ROCKSDB, 2"})
    void pagesAddUpToTheChangesOfTheNaiveKeySpace(BackendKind kind, long givenSeed) {
        long seed = Long.getLong("model.seed", givenSeed);
        var random = new Random(seed);
        var commands = new RandomCommands(random, true);
        try (var state = new StateUnderTest(root, kind.factory())) {
            for (int round = 1; round <= Integer.getInteger("model.rounds", 250); round++) {
                if (round == 40) {
                    state.useStamps();
                }
                applyOneEntry(state, commands, random, round);
                if (round % 100 == 0) {
                    state.reopen(root);
                }
                try (ReadView view = state.applier().open()) {
                    for (int i = 0; i < 4; i++) {
                        ChangeQuery query = query(commands, random);
                        assertThat(allPages(view, query))
                                .as("seed %d, round %d: %s", seed, round, query)
                                .isEqualTo(expected(query));
                    }
                    Range range = commands.range(naive.revision());
                    if (range.revision() <= naive.revision()
                            && range.revision() >= naive.compactRevision()) {
                        assertThat(view.range(range))
                                .as("seed %d, round %d: %s", seed, round, range)
                                .isEqualTo(naive.range(range));
                    }
                }
            }
        }
    }

    @Test
    void theChangesOfOneKeyAreFoundWithoutLookingAtOthers() {
        try (var state = new StateUnderTest(root, BackendKind.HEAP.factory())) {
            for (int i = 0; i < 30; i++) {
                state.apply(StateUnderTest.put(i % 10 == 5 ? "a" : "b", "v"));
            }
            state.apply(new DeleteRange(KeyInterval.single(Bytes.utf8("a")), false));

            for (boolean newestFirst : List.of(false, true)) {
                ChangePage page = read(state, new ChangeQuery.Revisions(0, 0, newestFirst, null));

                assertThat(page.changes()).hasSize(4);
                assertThat(page.scanned()).isEqualTo(4);
            }
        }
    }

    @Test
    void changesThatAreCompactedAreNeverPassedOverSilently() {
        try (var state = new StateUnderTest(root, BackendKind.HEAP.factory())) {
            for (int i = 0; i < 5; i++) {
                state.apply(StateUnderTest.put("a", "v"));
            }
            state.apply(new Compact(4));
            var compacted = new EventPosition(4, 0);

            for (ChangeQuery.Revisions gone :
                    List.of(
                            new ChangeQuery.Revisions(4, 0, false, null),
                            new ChangeQuery.Revisions(4, 0, true, null),
                            new ChangeQuery.Revisions(0, 3, true, null),
                            new ChangeQuery.Revisions(0, 0, false, compacted))) {
                assertThatThrownBy(() -> read(state, gone)).hasMessage(StoreError.COMPACTED.text());
            }
            assertThatThrownBy(() -> read(state, new ChangeQuery.Revisions(0, 7, false, null)))
                    .hasMessage(StoreError.FUTURE_REVISION.text());
            assertThat(read(state, new ChangeQuery.Revisions(0, 0, true, compacted)))
                    .isEqualTo(new ChangePage(List.of(), null, 0));
        }
    }

    private static ChangePage read(StateUnderTest state, ChangeQuery.Revisions revisions) {
        var query =
                new ChangeQuery(
                        List.of(KeyInterval.single(Bytes.utf8("a"))),
                        revisions,
                        true,
                        true,
                        NO_LIMITS);
        try (ReadView view = state.applier().open()) {
            return ChangeScan.read(view, query, _ -> true);
        }
    }

    private void applyOneEntry(
            StateUnderTest state, RandomCommands commands, Random random, long round) {
        long before = naive.revision();
        List<Command> entry = new ArrayList<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            Command command = commands.command(naive.revision());
            if (command instanceof Compact) {
                command = new Compact(Math.max(1, naive.revision() - 20));
            }
            entry.add(command);
            naive.apply(command);
        }
        if (round < 40) {
            state.apply(entry.toArray(new Command[0]));
        } else {
            state.applyAt(
                    round,
                    CommandAuthor.of("" + round, "", "", "", "", ""),
                    entry.toArray(new Command[0]));
            LongStream.rangeClosed(before + 1, naive.revision())
                    .forEach(revision -> times.put(revision, round));
        }
    }

    private ChangeQuery query(RandomCommands commands, Random random) {
        List<KeyInterval> keys =
                random.nextBoolean()
                        ? List.of(KeyInterval.single(commands.keyRange().from()))
                        : Stream.generate(commands::keyRange).limit(1 + random.nextInt(3)).toList();
        var revisions =
                new ChangeQuery.Revisions(bound(random), bound(random), random.nextBoolean(), null);
        var limits =
                new ChangeQuery.Limits(
                        1 + random.nextInt(6), 1 + random.nextInt(20_000), 1 + random.nextInt(20));
        return new ChangeQuery(
                keys, revisions, random.nextBoolean(), random.nextInt(4) > 0, limits);
    }

    private long bound(Random random) {
        long compacted = Math.max(0, naive.compactRevision());
        return random.nextBoolean() || compacted == naive.revision()
                ? 0
                : random.nextLong(compacted, naive.revision()) + 1;
    }

    private record Seen(Event event, long sub, Optional<String> stamp) {}

    private static List<Seen> allPages(ReadView view, ChangeQuery first) {
        List<Seen> all = new ArrayList<>();
        ChangeQuery.Revisions asked = first.revisions();
        EventPosition start = null;
        do {
            var revisions =
                    new ChangeQuery.Revisions(asked.from(), asked.to(), asked.newestFirst(), start);
            ChangePage page =
                    ChangeScan.read(
                            view,
                            new ChangeQuery(
                                    first.keys(),
                                    revisions,
                                    first.withPrevious(),
                                    first.withValues(),
                                    first.limits()),
                            bytes -> bytes < 15_000);
            assertThat(page.changes()).hasSizeLessThanOrEqualTo((int) first.limits().count());
            assertThat(page.scanned()).isLessThanOrEqualTo(first.limits().scanned());
            for (StampedEvent change : page.changes()) {
                all.add(
                        new Seen(
                                change.event(),
                                change.sub(),
                                change.stamp()
                                        .map(stamp ->
                                                stamp.timeMillis()
                                                        + " by "
                                                        + stamp.author().storeUser())));
            }
            start = page.next();
        } while (start != null);
        return all;
    }

    private List<Seen> expected(ChangeQuery query) {
        ChangeQuery.Revisions asked = query.revisions();
        long from = asked.from() == 0 ? naive.compactRevision() + 1 : asked.from();
        long to = asked.to() == 0 ? naive.revision() : asked.to();
        List<Seen> all = new ArrayList<>();
        for (RevisionEvents revision : naive.history(KeyInterval.EVERYTHING, from, to)) {
            Optional<String> stamp =
                    Optional.ofNullable(times.get(revision.revision()))
                            .map(time -> time + " by " + time);
            for (int sub = 0; sub < revision.events().size(); sub++) {
                Event event = revision.events().get(sub);
                if (query.keys().stream().anyMatch(keys -> keys.contains(event.kv().key()))) {
                    all.add(new Seen(asAsked(event, query), sub, stamp));
                }
            }
        }
        return asked.newestFirst() ? all.reversed() : all;
    }

    private static Event asAsked(Event event, ChangeQuery query) {
        UnaryOperator<VersionedKeyValue> shown =
                kv ->
                        query.withValues()
                                ? kv
                                : new VersionedKeyValue(
                                        kv.key(),
                                        Bytes.EMPTY,
                                        kv.createRevision(),
                                        kv.modRevision(),
                                        kv.version(),
                                        kv.lease());
        return new Event(
                event.kind(),
                shown.apply(event.kv()),
                event.previous().filter(_ -> query.withPrevious()).map(shown));
    }
}
