package io.leme.store.follow;

import com.google.protobuf.ByteString;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The machines of a source, and the clusters that they form in the course of a story.
final class FakeSource {
    static final String NAMESPACE = "a/";

    /// etcd derives ids from flags, so a cluster that is founded again often has its old one.
    static final long USUAL_ID = 0xe7cd;

    private static final List<String> KEYS = List.of("a/0", "a/1", "a/2", "b/0", "b/1", "b/2");

    final List<Machine> machines = new ArrayList<>();
    final List<Ensemble> clusters = new ArrayList<>();
    final List<FakeRevision> revisions = new ArrayList<>();
    final String version;
    final long sizeBytes;

    /// Called after each change.
    Runnable listener = () -> {};

    private final Plot plot;
    private int values;

    /// A cluster. Its members may have stopped, or have gone to another one.
    static final class Ensemble {
        final long id;
        final FakeDatabase data;
        final List<Machine> members;
        long disarmedMillis;

        /// When a standby last took over from it in a planned promotion.
        long succeededMillis;

        private Ensemble(long id, FakeDatabase data, List<Machine> members) {
            this.id = id;
            this.data = data;
            this.members = List.copyOf(members);
        }

        boolean exists() {
            return members.stream().anyMatch(each -> equals(each.cluster));
        }

        boolean hasQuorum() {
            int votes = 0;
            for (Machine each : members) {
                if (!each.learner) {
                    votes += equals(each.cluster) && each.up && each.stale == null ? 1 : -1;
                }
            }
            return votes > 0;
        }

        boolean takesWrites() {
            return hasQuorum() && !data.isCorrupt();
        }
    }

    static final class Machine {
        final URI url;
        final int number;
        Ensemble cluster;
        boolean up = true;
        boolean learner;

        /// Counts its stops, each of which closes its connections.
        int stops;

        /// What it has while it is cut off from its peers; otherwise null.
        FakeDatabase stale;

        private Machine(int number) {
            this.number = number;
            this.url = URI.create("http://127.0.1." + number + ":2379");
        }

        long id() {
            return cluster.id << 8 | number;
        }

        FakeDatabase data() {
            return stale == null ? cluster.data : stale;
        }

        boolean hasLeader() {
            return up && stale == null && cluster.hasQuorum();
        }

        boolean serves() {
            return hasLeader() && !learner;
        }

        @Override
        public String toString() {
            return "etcd" + number;
        }
    }

    FakeSource(Plot plot, int size) {
        this.plot = plot;
        this.version = plot.pick(List.of("3.5.21", "3.6.4", "3.7.0"));
        // The standby compares the keys of larger sources less often, and in other ways.
        this.sizeBytes = plot.pick(List.of(1L, 1L, 1L, 20L, 100L, 500L)) << 20;
        IntStream.rangeClosed(1, size).mapToObj(Machine::new).forEach(machines::add);
        revisions.add(new FakeRevision(null, 1));
        found(USUAL_ID, empty(), machines);
    }

    FakeDatabase empty() {
        return new FakeDatabase(revisions.getFirst());
    }

    /// As `etcdutl snapshot restore`, which begins a new Raft log.
    FakeDatabase restored(FakeDatabase backup, boolean bumped) {
        FakeDatabase data = backup.copy();
        data.term = empty().term;
        data.index = empty().index;
        if (bumped) {
            data.head = new FakeRevision(data.head, data.head.number + 1000);
            data.compacted = data.head.number;
            revisions.add(data.head);
        }
        return data;
    }

    Ensemble found(long id, FakeDatabase data, List<Machine> members) {
        var cluster = new Ensemble(id, data, members);
        clusters.add(cluster);
        gather(cluster);
        return cluster;
    }

    /// Starts all members of `cluster` with its data.
    void gather(Ensemble cluster) {
        for (Machine each : cluster.members) {
            each.stops += cluster.equals(each.cluster) ? 0 : 1;
            each.cluster = cluster;
            each.up = true;
            each.learner = false;
            each.stale = null;
        }
        listener.run();
    }

    void stop(Machine machine) {
        machine.up = false;
        machine.stops++;
        machine.cluster.data.term += plot.random.nextInt(2);
        listener.run();
    }

    /// No two puts have the same value.
    void write(Ensemble cluster) {
        commit(
                cluster,
                next -> {
                    for (String key : new TreeSet<>(List.of(plot.pick(KEYS), plot.pick(KEYS)))) {
                        if (plot.oneIn(5)) {
                            next.delete(key);
                        } else {
                            next.put(key, ByteString.copyFromUtf8("v" + ++values));
                        }
                    }
                });
    }

    void replaceAll(Ensemble cluster) {
        commit(
                cluster,
                next -> {
                    Set<String> all = next.parent.keys.keySet();
                    all.forEach(next::delete);
                    all.forEach(key -> next.put(key, ByteString.copyFromUtf8("v" + ++values)));
                });
    }

    void commit(Ensemble cluster, Consumer<FakeRevision> change) {
        if (!cluster.takesWrites()) {
            return;
        }
        FakeDatabase data = cluster.data;
        var next = new FakeRevision(data.head, data.head.number + 1);
        change.accept(next);
        data.index++;
        if (!next.events.isEmpty()) {
            next.clusterId = cluster.id;
            next.term = data.term;
            next.index = data.index;
            data.head = next;
            revisions.add(next);
            listener.run();
        }
    }

    void compact(Ensemble cluster, int keptRevisions) {
        FakeDatabase data = cluster.data;
        if (cluster.takesWrites()
                && data.head.number - keptRevisions > Math.max(1, data.compacted)) {
            data.compacted = data.head.number - keptRevisions;
            data.index++;
        }
    }
}
