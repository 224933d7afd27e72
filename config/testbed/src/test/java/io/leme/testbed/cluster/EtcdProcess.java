package io.leme.testbed.cluster;

import io.leme.fixtures.Programs;
import io.leme.testbed.cluster.LocalCluster.Network;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// A cluster of one etcd for a test, which is skipped if etcd is not installed.
public record EtcdProcess(LocalCluster cluster) implements AutoCloseable {
    /// Returns before etcd is ready.
    ///
    /// @param directory for its data and its log
    public static EtcdProcess start(Path directory) throws IOException {
        Programs.require("etcd");
        // A single member waits for an election at each start.
        var flags =
                List.of("--heartbeat-interval=10", "--election-timeout=100", "--unsafe-no-fsync");
        var settings =
                LocalClusterSettings.plain(
                        ServerProgram.etcd("etcd", "etcd").withLastFlags(flags), 1, Network.PLAIN);
        try {
            return new EtcdProcess(
                    LocalCluster.found(
                            settings,
                            directory,
                            "etcd",
                            only -> only.members().getFirst().start()));
        } catch (InterruptedException impossible) {
            throw new AssertionError(impossible);
        }
    }

    public LocalMember member() {
        return cluster.members().getFirst();
    }

    /// The URL for clients.
    public String endpoint() {
        return member().address().clientUrl().toString();
    }

    public void kill() {
        member().kill();
    }

    /// Kills the process if it still runs, and starts it again with its data.
    public void restart() throws IOException {
        kill();
        member().start();
    }

    @Override
    public void close() {
        kill();
        cluster.close();
    }
}
