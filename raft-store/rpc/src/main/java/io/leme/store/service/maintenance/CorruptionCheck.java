package io.leme.store.service.maintenance;

import io.leme.store.command.MemberAlarm;
import io.leme.store.consensus.LeaderView;
import io.leme.store.service.maintenance.MemberHashes.Hash;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets the leader compare the hashes of the keys of all members, and raises the alarm CORRUPT for
/// those that differ from a majority. If no majority agrees, the alarm is for member 0, the whole
/// cluster, as in etcd. A member that gives no comparable hash is left out, so one that is down,
/// slow or of an older release raises no alarm.
///
/// The checks are called by one thread; none begins while its last run goes on.
public final class CorruptionCheck {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptionCheck.class);
    private static final long WHOLE_CLUSTER = 0;

    private final LeaderView leadership;
    private final Supplier<List<Long>> members;
    private final MemberHashes hashes;
    private final Alarms alarms;

    private CompletableFuture<?> currentCheck = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> compactionCheck = CompletableFuture.completedFuture(null);

    /// The last compaction for which all members had the same hash.
    private volatile long agreedCompaction;

    private long checkedRevision;

    /// @param members the ids of all members, with this one
    public CorruptionCheck(
            LeaderView leadership,
            Supplier<List<Long>> members,
            MemberHashes hashes,
            Alarms alarms) {
        this.leadership = leadership;
        this.members = members;
        this.hashes = hashes;
        this.alarms = alarms;
    }

    /// Compares the hashes at the current revision, for which every member reads all its keys
    /// (etcd: `--corrupt-check-time`).
    public void checkCurrent() {
        if (leadership.isLeader() && currentCheck.isDone()) {
            currentCheck = withOwn(hashes.current(), this::compareCurrent);
        }
    }

    /// As [#checkCurrent], but costs a single member and an idle cluster nothing.
    public void checkIfChanged(long revision) {
        if (revision != checkedRevision && leadership.isLeader() && members.get().size() > 1) {
            checkedRevision = revision;
            checkCurrent();
        }
    }

    /// Compares the hashes that were computed for the last compaction (etcd: `CompactHashCheck`).
    public void checkCompaction() {
        if (leadership.isLeader() && compactionCheck.isDone()) {
            compactionCheck =
                    withOwn(
                            hashes.lastCompaction()
                                    .thenApply(own ->
                                            own.filter(it -> it.revision() > agreedCompaction)),
                            this::compareCompaction);
        }
    }

    private static CompletableFuture<?> withOwn(
            CompletableFuture<Optional<Hash>> own,
            Function<Hash, CompletableFuture<Void>> compare) {
        return own.thenCompose(hash ->
                        hash.map(compare).orElseGet(() -> CompletableFuture.completedFuture(null)))
                .exceptionally(failure -> {
                    LOG.warn("the hashes of the members were not compared: {}", failure.toString());
                    return null;
                });
    }

    private CompletableFuture<Void> compareCurrent(Hash own) {
        return compare(own, member -> hashes.current(member, own.revision()))
                .thenRun(() -> LOG.info("finished peer corruption check at {}", own.revision()));
    }

    private CompletableFuture<Void> compareCompaction(Hash own) {
        return compare(own, member -> hashes.compaction(member, own.revision()))
                .thenAccept(allAgree -> {
                    if (allAgree) {
                        agreedCompaction = own.revision();
                    }
                    LOG.info("finished compaction hash check at {}", own.revision());
                });
    }

    /// @return whether all members have this hash
    private CompletableFuture<Boolean> compare(
            Hash own, LongFunction<CompletableFuture<Optional<Hash>>> ask) {
        List<Long> all = members.get();
        Map<Long, Hash> found = new ConcurrentHashMap<>(Map.of(leadership.self(), own));
        CompletableFuture<Void> answered = CompletableFuture.completedFuture(null);
        for (long member : all) {
            if (member != leadership.self()) {
                answered =
                        answered.thenAcceptBoth(
                                ask.apply(member),
                                (_, hash) ->
                                        hash.filter(own::isComparableWith)
                                                .ifPresent(it -> found.put(member, it)));
            }
        }
        return answered.thenCompose(_ ->
                found.values().stream().allMatch(own::equals)
                        ? CompletableFuture.completedFuture(isComplete(found, all))
                        : raise(found, all.size()).thenApply(_ -> false));
    }

    private static boolean isComplete(Map<Long, Hash> found, List<Long> all) {
        List<String> missing =
                all.stream().filter(id -> !found.containsKey(id)).map(Long::toHexString).toList();
        if (!missing.isEmpty()) {
            LOG.info("members {} gave no hash that can be compared", missing);
        }
        return missing.isEmpty();
    }

    private CompletableFuture<Void> raise(Map<Long, Hash> found, int clusterSize) {
        found.forEach((id, hash) ->
                LOG.error(
                        "hashes differ: member {} has {} at revision {}",
                        Long.toHexString(id),
                        Integer.toUnsignedString(hash.value()),
                        hash.revision()));
        return CompletableFuture.allOf(
                suspects(found, clusterSize).stream()
                        .map(member -> new MemberAlarm(member, MemberAlarm.Kind.CORRUPT))
                        .filter(alarm -> !alarms.known().contains(alarm))
                        .map(alarm -> alarms.change(alarm, true))
                        .toArray(CompletableFuture<?>[]::new));
    }

    private static List<Long> suspects(Map<Long, Hash> found, int clusterSize) {
        return found.values().stream()
                .filter(hash -> Collections.frequency(found.values(), hash) > clusterSize / 2)
                .findAny()
                .map(majority ->
                        found.keySet().stream()
                                .filter(member -> !majority.equals(found.get(member)))
                                .toList())
                .orElse(List.of(WHOLE_CLUSTER));
    }
}
