package io.leme.store.follow;

import io.grpc.StatusRuntimeException;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowState;
import io.leme.store.command.Result;
import io.leme.store.command.SourceNotes;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.config.FollowSettings;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.storage.StateFormat;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// The standby's own cluster, for threads that may block. Thread-safe.
final class Replica {
    /// etcd's default request timeout.
    static final Duration TIMEOUT = Duration.ofSeconds(7);

    private static final int MAX_AWAITED = 50_000;

    final FollowerParts parts;
    final FollowSettings settings;
    final Freshness freshness;
    final OutdatedUsers outdatedUsers;

    /// Signalled after each entry.
    final Waits entries;

    /// Signalled when the [FollowState], the leader or the connection to the source has changed.
    final Waits changes;

    /// By revision, so that an entry wakes only the calls that it answers. Guarded by this.
    private final NavigableMap<Long, Waits> awaited = new TreeMap<>();

    private volatile Applied applied = new Applied(FollowState.NONE, 0);

    /// Stands in for the replicated notes until the state has their format.
    private final AtomicReference<SourceNotes> ownNotes = new AtomicReference<>(SourceNotes.NONE);

    private volatile long attemptNanos;

    /// What views of this member show. The revision is kept current only while it is a standby.
    record Applied(FollowState state, long revision) {}

    Replica(FollowerParts parts, FollowSettings settings) {
        this.parts = parts;
        this.settings = settings;
        this.entries = newWaits();
        this.changes = newWaits();
        this.freshness = new Freshness(parts.ticker(), this::applied);
        this.outdatedUsers = new OutdatedUsers(this);
    }

    synchronized void refresh() {
        FollowState before = state();
        try (ReadView view = parts.state().open()) {
            FollowState after = parts.state().follow().state();
            if (!after.fence().equals(before.fence())) {
                attemptNanos = nanos();
            }
            applied = new Applied(after, view.revision());
        }
        Map<Long, Waits> due = hasEnded(before) ? awaited : awaited.headMap(revision(), true);
        due.values().forEach(Waits::signal);
        due.clear();
        entries.signal();
        if (!before.equals(state())) {
            changes.signal();
        }
    }

    Applied applied() {
        return applied;
    }

    FollowState state() {
        return applied.state;
    }

    long revision() {
        return applied.revision;
    }

    /// The state, read linearizably.
    FollowState current() {
        Waits.result(uninterrupted(parts.readIndex()::await));
        return state();
    }

    /// Waits until this member has `revision` of the history that it had at `since`.
    ///
    /// @return false after the timeout, or if that history has ended
    boolean awaitRevision(FollowState since, long revision, Duration timeout) {
        arrival(since, revision).until(() -> revision() >= revision || hasEnded(since), timeout);
        Applied now = applied;
        if (now.revision < revision && !now.state.isFollower()) {
            // The former source may have become a standby, and passed a call back to this cluster.
            now = new Applied(current(), parts.state().revision());
        }
        return now.revision >= revision && now.state.generation() == since.generation();
    }

    private synchronized Waits arrival(FollowState since, long revision) {
        if (revision() >= revision || hasEnded(since)) {
            return newWaits();
        }
        if (awaited.size() > MAX_AWAITED) {
            // Its callers have timed out long ago.
            awaited.pollFirstEntry();
        }
        return awaited.computeIfAbsent(revision, _ -> newWaits());
    }

    private boolean hasEnded(FollowState since) {
        return !state().isFollower() || state().generation() != since.generation();
    }

    /// Changes the state, and tries again if another member was first.
    ///
    /// @param change returns its argument to leave it as it is
    FollowState update(UnaryOperator<FollowState> change) {
        while (true) {
            FollowState from = state();
            FollowState to = change.apply(from);
            try {
                if (!to.equals(from)) {
                    move(from, to);
                }
                return to;
            } catch (StoreErrorException refused) {
                if (refused.error() != StoreError.FOLLOW_CONFLICT || from.equals(state())) {
                    throw refused;
                }
            }
        }
    }

    /// How long this member has known of the latest attempt at a promotion.
    Duration attemptAge() {
        return since(attemptNanos);
    }

    boolean stagesSnapshots() {
        return parts.state().format() >= StateFormat.STAGED_SNAPSHOTS;
    }

    SourceNotes notes() {
        return orOwn(parts.state().source().notes());
    }

    private SourceNotes orOwn(SourceNotes replicated) {
        return replicated.equals(SourceNotes.NONE)
                ? Objects.requireNonNull(ownNotes.get())
                : replicated;
    }

    /// As [#update], for the notes.
    void note(UnaryOperator<SourceNotes> change) {
        while (stagesSnapshots()) {
            SourceNotes from = parts.state().source().notes();
            SourceNotes to = change.apply(orOwn(from));
            try {
                if (!to.equals(from)) {
                    propose(new FollowChange.Note(from, to));
                }
                return;
            } catch (StoreErrorException refused) {
                if (refused.error() != StoreError.FOLLOW_CONFLICT
                        || from.equals(parts.state().source().notes())) {
                    throw refused;
                }
            }
        }
        ownNotes.updateAndGet(change);
    }

    /// Imports the staged snapshot if its import has begun, and otherwise discards it. Needs
    /// neither the source nor room in the quota.
    void unstage(long session) {
        while (parts.state().source().parts() > 0) {
            Waits.result(copy(session, new FollowChange.Unstage()));
        }
    }

    /// @throws StoreErrorException FOLLOW_CONFLICT unless the state is `from`
    void move(FollowState from, FollowState to) {
        propose(new FollowChange.Transition(from, to));
    }

    void propose(Command command) {
        Waits.result(uninterrupted(() -> parts.proposer().propose(command)));
    }

    CompletableFuture<Result> copy(long session, FollowChange.Content content) {
        var command = new FollowChange.Copy(session, content);
        return uninterrupted(() -> {
            if (command.needsSpace()) {
                parts.quota().accept(EnvelopeCodec.encodedSize(command));
            }
            return parts.proposer()
                    .propose(
                            command,
                            content instanceof FollowChange.Events
                                    ? freshness.author()
                                    : CommandAuthor.NONE);
        });
    }

    /// The log does part of its work on the caller's thread, where an interrupt would count as a
    /// failure of the log. The threads of a session are interrupted at its end.
    private <T> CompletableFuture<T> uninterrupted(Supplier<CompletableFuture<T>> call) {
        return CompletableFuture.completedFuture(call)
                .thenComposeAsync(Supplier::get, this::startVirtual);
    }

    /// Whether another cluster has begun to take over from this one.
    boolean isFenced() {
        return parts.state().alarms().stream().anyMatch(Fence::isFence);
    }

    /// Whether the members are of the source that this cluster has followed so far.
    boolean hasSameEndpoints() {
        return !Collections.disjoint(state().source().endpoints(), settings.endpointTexts());
    }

    /// For temporary files.
    Path directory() {
        return parts.settings().member().dataDirectory().resolve("follow");
    }

    SourceMember connect(URI endpoint) {
        return new SourceMember(parts.network(), newWaits(), endpoint);
    }

    /// Asks all at once, each on a new connection. Leaves out those whose calls fail.
    <T> List<T> askEach(List<URI> urls, Function<SourceMember, Optional<T>> question) {
        List<CompletableFuture<Optional<T>>> answers =
                urls.stream()
                        .map(url ->
                                CompletableFuture.supplyAsync(
                                        () -> ask(url, question), this::startVirtual))
                        .toList();
        return answers.stream().flatMap(answer -> Waits.result(answer).stream()).toList();
    }

    private <T> Optional<T> ask(URI url, Function<SourceMember, Optional<T>> question) {
        try (var source = connect(url)) {
            return question.apply(source);
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    void startVirtual(Runnable task) {
        parts.threads().virtual().newThread(task).start();
    }

    Waits newWaits() {
        return new Waits(parts.threads(), parts.ticker());
    }

    void pause(Duration time) {
        newWaits().until(() -> false, time);
    }

    boolean endsWithin(CompletableFuture<?> future, Duration timeout) {
        Waits end = newWaits();
        var _ = future.whenComplete((_, _) -> end.signal());
        return end.until(future::isDone, timeout);
    }

    ExecutorService newThreads(String name) {
        return Executors.newThreadPerTaskExecutor(parts.threads().platform(name));
    }

    ExecutorService newVirtualThreads() {
        return Executors.newThreadPerTaskExecutor(parts.threads().virtual());
    }

    long nanos() {
        return parts.ticker().nanos();
    }

    Duration since(long startNanos) {
        return Duration.ofNanos(nanos() - startNanos);
    }
}
