package io.leme.bench.verify.store;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.testbed.cluster.FaultyCluster;
import io.leme.testbed.cluster.FaultyClusterSettings;
import io.leme.testbed.cluster.FaultyMember;
import io.leme.testbed.cluster.MemberCalls;
import io.leme.testbed.cluster.Startup;
import io.leme.testbed.cluster.StoreUnderTest;
import io.leme.testbed.fault.SourceLinks;
import io.leme.testbed.fault.StoreFaults;
import io.leme.wire.follow.FollowGrpc;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.FollowStatusRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A source and its standby, which forwards writes. They keep these names after a promotion, until
/// [#reverse]. One thread changes the pair, and any may read it.
final class ClusterPair implements AutoCloseable {
    private static final Duration STATUS_DEADLINE = Duration.ofMillis(200);

    private final Closer closer;
    private final Path directory;
    private final FaultyClusterSettings second;
    private volatile Side source;
    private volatile Side follower;
    private volatile Side serving;
    private boolean mutual;

    /// @param links to this cluster
    record Side(FaultyCluster cluster, StoreFaults faults, SourceLinks links) {
        List<FaultyMember> members() {
            return cluster.members();
        }

        boolean isEtcd() {
            return cluster.settings().store().product() == StoreUnderTest.Product.ETCD;
        }
    }

    private ClusterPair(
            FaultyClusterSettings first,
            FaultyClusterSettings second,
            Path directory,
            Closer closer)
            throws IOException, InterruptedException {
        this.closer = closer;
        this.directory = directory;
        this.second = second;
        source = start(first, "a");
        follower = start(second.with(following(source)), "b");
        serving = follower;
    }

    /// Starts the source `a` and the standby `b`, and returns when both serve.
    static ClusterPair start(
            FaultyClusterSettings source, FaultyClusterSettings follower, Path directory)
            throws IOException, InterruptedException {
        return Startup.run(closer -> new ClusterPair(source, follower, directory, closer));
    }

    private Side start(FaultyClusterSettings settings, String name)
            throws IOException, InterruptedException {
        FaultyCluster cluster = closer.add(FaultyCluster.start(settings, directory, name));
        SourceLinks links = closer.add(new SourceLinks(cluster.clientUrls()));
        return new Side(cluster, new StoreFaults(cluster, directory), links);
    }

    private StoreUnderTest following(Side other) {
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

    /// The members that clients use.
    List<FaultyMember> serving() {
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
            fenced.members().forEach(member -> member.process().kill());
            follower = start(fenced.cluster.settings().with(following(source)), "c");
            return;
        }
        follower = fenced;
        if (!mutual) {
            for (FaultyMember member : fenced.members()) {
                member.process().kill();
                member.setProgram(following(source).program());
                member.start();
            }
            mutual = true;
        }
    }

    static CallOutcome<FollowStatus> status(FaultyMember member) {
        return new MemberCalls(member)
                .call(
                        FollowGrpc.getStatusMethod(),
                        FollowStatusRequest.getDefaultInstance(),
                        STATUS_DEADLINE);
    }

    @Override
    public void close() {
        closer.close();
    }
}
