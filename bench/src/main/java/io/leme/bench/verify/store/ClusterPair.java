package io.leme.bench.verify.store;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalClusterSettings;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.StoreLinks;
import io.leme.testbed.fault.StoreFaults;
import io.leme.wire.follow.FollowGrpc;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.FollowStatusRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A source and its standby, which forwards writes. They keep these names after a promotion, until
/// [#reverse]. One thread changes the pair, and any may read it.
final class ClusterPair {
    private static final Duration STATUS_DEADLINE = Duration.ofMillis(200);

    private final Closer closer;
    private final Path directory;
    private final LocalClusterSettings second;
    private volatile Side source;
    private volatile Side follower;
    private volatile Side serving;
    private boolean mutual;

    /// @param links to this cluster
    record Side(LocalCluster cluster, StoreFaults faults, StoreLinks links) {
        List<LocalMember> members() {
            return cluster.members();
        }

        boolean isEtcd() {
            return cluster.settings().store().isEtcd();
        }
    }

    /// Starts the source `a` and the standby `b`, and returns when both serve.
    ///
    /// @param closer gets all clusters and links
    ClusterPair(
            LocalClusterSettings first, LocalClusterSettings second, Path directory, Closer closer)
            throws IOException, InterruptedException {
        this.closer = closer;
        this.directory = directory;
        this.second = second;
        source = start(first, "a");
        follower = start(second.with(following(source)), "b");
        serving = follower;
    }

    private Side start(LocalClusterSettings settings, String name)
            throws IOException, InterruptedException {
        LocalCluster cluster = closer.add(LocalCluster.start(settings, directory, name));
        StoreLinks links = closer.add(new StoreLinks(cluster.clientUrls()));
        return new Side(cluster, new StoreFaults(cluster, directory), links);
    }

    private ServerProgram following(Side other) {
        // The clients delete most of their few keys, so a snapshot may prove nothing.
        return second.store()
                .with(other.links.flag())
                .with("--follow-forward-writes")
                .with("--follow-accept-any-source");
    }

    Side source() {
        return source;
    }

    Side follower() {
        return follower;
    }

    /// Those of both clusters.
    List<LocalMember> members() {
        return Stream.concat(source.members().stream(), follower.members().stream()).toList();
    }

    /// The members that clients use.
    List<LocalMember> serving() {
        return serving.members();
    }

    void moveClientsToFollower() {
        serving = follower;
    }

    /// Makes the fenced source follow the promoted cluster. A Leme needs a restart the first time,
    /// and an etcd is replaced with the new cluster `c`.
    void reverse() throws IOException, InterruptedException {
        Side fenced = source;
        source = follower;
        if (fenced.isEtcd()) {
            fenced.members().forEach(LocalMember::kill);
            follower = start(fenced.cluster.settings().with(following(source)), "c");
            return;
        }
        follower = fenced;
        if (!mutual) {
            for (LocalMember member : fenced.members()) {
                member.kill();
                member.setProgram(following(source));
                member.start();
            }
            mutual = true;
        }
    }

    static Optional<FollowStatus> status(LocalMember member) {
        var request = FollowStatusRequest.getDefaultInstance();
        return member.call(FollowGrpc.getStatusMethod(), request, STATUS_DEADLINE).value();
    }
}
