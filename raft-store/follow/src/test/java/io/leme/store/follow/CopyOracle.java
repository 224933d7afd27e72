package io.leme.store.follow;

import io.leme.store.apply.Applier;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.follow.FakeSource.Ensemble;
import io.leme.store.lease.LeaseReader;
import io.leme.store.mvcc.ReadView;
import io.leme.store.offline.etcd.EtcdContent;
import io.leme.wire.kv.KeyValue;
import java.util.ArrayList;
import java.util.List;

/// Checks after each log entry that a standby has lost nothing. It finds the standby's keys among
/// all revisions that any cluster has had, and asks the standby for no opinion.
final class CopyOracle {
    /// The first cluster has it from its start, and nobody revokes it.
    static final long LASTING_LEASE = 1;

    /// The commands to accept a source that may still take effect.
    int acceptances;

    private final Plot plot;
    private final FakeSource etcd;
    private final SimulatedStandby standby;

    /// The revisions that the last whole copy equals: nearly always one.
    private List<FakeRevision> copy = List.of();

    private boolean discarded;
    private boolean commanded;
    private boolean hadLease;
    private long authRevision;

    CopyOracle(FakeSource etcd, SimulatedStandby standby) {
        this.plot = standby.plot;
        this.etcd = etcd;
        this.standby = standby;
    }

    boolean hasCopy() {
        return !copy.isEmpty();
    }

    boolean isDiscarded() {
        return discarded;
    }

    long revision() {
        return hasCopy() ? copy.getFirst().number : 0;
    }

    boolean isContinuedBy(Ensemble cluster) {
        return copy.stream().anyMatch(cluster.data.head::continues);
    }

    boolean includes(FakeRevision revision) {
        return copy.stream().anyMatch(each -> each.continues(revision));
    }

    void check(Applier state) {
        if (!state.isComplete()) {
            if (hasCopy() && !discarded) {
                discarded = true;
                commanded = acceptances > 0 || standby.settings.acceptsAnySource();
            }
        } else if (state.follow().state().isFollower()) {
            try (ReadView view = state.open()) {
                List<FakeRevision> found =
                        discarded || view.revision() != revision() ? identify(view) : copy;
                List<Long> leases = new ArrayList<>();
                new LeaseReader(view.rows()).forEach(lease -> leases.add(lease.id()));
                if (revision() > 1 && !commanded) {
                    requireContinuation(found);
                    plot.require(
                            !hadLease || leases.contains(LASTING_LEASE),
                            "the copy has lost a lease");
                    plot.require(
                            state.auth().revision() >= authRevision,
                            "the copy has lost a change of users");
                }
                if (discarded) {
                    plot.seen.add(
                            commanded
                                    ? Situation.COPY_REPLACED_ON_COMMAND
                                    : Situation.COPY_REPLACED_BY_ITSELF);
                }
                if (standby.network.route == FakeNetwork.Route.NAMESPACE_PROXY
                        && found.stream().anyMatch(each -> each.keys.isEmpty())) {
                    plot.seen.add(Situation.Undecidable.EMPTY_BEHIND_NAMESPACE);
                    plot.end();
                }
                copy = found;
                hadLease = leases.contains(LASTING_LEASE);
                authRevision = state.auth().revision();
                discarded = false;
                commanded = false;
            }
        }
    }

    private List<FakeRevision> identify(ReadView view) {
        List<VersionedKeyValue> keys = view.range(Range.of(KeyInterval.EVERYTHING)).kvs();
        List<FakeRevision> found =
                etcd.revisions.stream()
                        .filter(each -> each.number == view.revision())
                        .filter(each ->
                                each.keys.values().stream()
                                        .map(EtcdContent::convert)
                                        .toList()
                                        .equals(keys))
                        .toList();
        plot.require(!found.isEmpty(), "the copy has keys that no source has had together");
        return found;
    }

    private void requireContinuation(List<FakeRevision> found) {
        if (found.stream().noneMatch(next -> copy.stream().anyMatch(next::continues))) {
            plot.require(
                    discarded
                            && found.stream()
                                    .anyMatch(next -> couldContinue(copy.getFirst(), next)),
                    "the last copy was dropped without a command");
            plot.seen.add(Situation.Undecidable.LOSS_WITHOUT_TRACE);
        }
    }

    /// Whether a true continuation could have given the same responses. A wiped source never counts
    /// as such, because it has nothing in common with the copy.
    private boolean couldContinue(FakeRevision old, FakeRevision next) {
        return next.at(2).equals(old.at(2))
                && next.since(old.number).stream().noneMatch(FakeRevision::isBump)
                && next.keys.entrySet().stream()
                        .allMatch(key -> fits(old, old.keys.get(key.getKey()), key.getValue()))
                && etcd.clusters.stream()
                        .anyMatch(cluster ->
                                cluster.data.head.continues(next)
                                        && cluster.id == old.clusterId
                                        && cluster.data.compacted > old.number
                                        && cluster.data.term >= old.term
                                        && cluster.data.index >= old.index);
    }

    private static boolean fits(FakeRevision old, KeyValue before, KeyValue now) {
        if (now.getModRevision() <= old.number) {
            return now.equals(before);
        }
        return now.getCreateRevision() > old.number
                || (before != null
                        && before.getCreateRevision() == now.getCreateRevision()
                        && before.getVersion() < now.getVersion());
    }
}
