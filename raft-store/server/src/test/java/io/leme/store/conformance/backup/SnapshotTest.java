package io.leme.store.conformance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.fixtures.Eventually;
import io.leme.fixtures.Programs;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.Tool;
import io.leme.store.offline.SnapshotFile;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.MemberAddRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A state is saved, looked at, and begins a new cluster.
@Tag("process")
@Tag("cluster")
class SnapshotTest {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final int BUMP = 1_000;

    @TempDir Path directory;

    @Test
    void aSavedStateBeginsANewClusterThatGrows() throws Exception {
        Programs.require("etcd", "etcdctl");
        Path file = directory.resolve("saved.db");
        long revision;
        List<?> keys;
        try (var source = Cluster.start(ClusterPlan.of(Program.LEME, 1), "snapshot-source")) {
            Content content = new Content(source.member(0));
            content.write(40);
            revision = content.revision();
            keys = content.keys();
            String endpoint = source.member(0).endpoint();
            Tool.etcdctl("--endpoints=" + endpoint, "snapshot", "save", file.toString()).orFail();
            Path own = directory.resolve("own.db");
            Tool.leme("SnapshotMain", "save", own.toString(), "--endpoint=http://" + endpoint)
                    .orFail();
            assertThat(fields(own).subList(0, 3))
                    .isEqualTo(fields(file).subList(0, 3))
                    .contains(Long.toString(revision), Integer.toString(keys.size()));
            assertThat(new SnapshotFile(own).isDatabase()).isFalse();
            etcdRestores(file, content);
        }

        try (var cluster = Cluster.prepare(ClusterPlan.of(Program.LEME, 2), "snapshot-restored")) {
            Member founder = cluster.newcomer(0);
            restore(file, founder).orFail();
            assertThat(restore(file, founder).output()).contains("is not empty");
            // What the restore was told is not said again, as in etcd's manual.
            founder.startWith("--initial-cluster-token=none");
            founder.awaitReady();
            Content content = new Content(founder);
            assertThat(content.revision()).isEqualTo(revision + BUMP);
            assertThat(content.keys()).isEqualTo(keys);
            assertThat(content.leases()).containsExactly(Content.LEASE);
            assertThat(watch(founder, revision).getCompactRevision()).isEqualTo(revision + BUMP);
            content.put("new", "in the new cluster", 0);
            grows(founder, cluster.newcomer(1), content);
        }
    }

    /// etcd starts on the file with the same keys, history, leases and hash.
    private static void etcdRestores(Path file, Content source) {
        try (var places = Cluster.prepare(ClusterPlan.of(Program.ETCD, 1), "snapshot-in-etcd")) {
            Member etcd = places.member(0);
            // From etcd 3.6 on, only etcdutl restores.
            String tool = Programs.find("etcdutl").orElse("etcdctl");
            Tool.run(etcd.identityAfter(tool, "snapshot", "restore", file.toString())).orFail();
            etcd.start();
            etcd.awaitReady();
            Content content = new Content(etcd);
            long revision = source.revision();
            assertThat(content.revision()).isEqualTo(revision);
            assertThat(content.keys()).isEqualTo(source.keys());
            assertThat(content.keysAt(revision - 3)).isEqualTo(source.keysAt(revision - 3));
            assertThat(content.leases()).isEqualTo(source.leases());
            assertThat(content.hash()).isEqualTo(source.hash());
        }
    }

    private static Tool restore(Path file, Member member) {
        return Tool.leme(
                "SnapshotMain",
                member.identityAfter(
                        "restore", file.toString(), "--bump-revision=" + BUMP, "--mark-compacted"));
    }

    /// Hash, revision, keys and size.
    private static List<String> fields(Path file) {
        return List.of(Tool.leme("SnapshotMain", "status", file.toString()).orFail().split(", "));
    }

    /// A member that starts with nothing has to fetch what was there before its leader's log.
    private static void grows(Member first, Member second, Content content) {
        var request =
                MemberAddRequest.newBuilder().addPeerURLs(second.peerUrl().toString()).build();
        Eventually.eventually(
                "a member is added",
                () -> first.client().call(ClusterGrpc.getMemberAddMethod(), request).isAnswered());
        second.start();
        second.awaitReady();
        assertThat(new Content(second).keys()).isEqualTo(content.keys());
        assertThat(new Content(second).hash()).isEqualTo(content.hash());
    }

    private static WatchResponse watch(Member member, long from) {
        try (var stream = member.client().open(WatchGrpc.getWatchMethod())) {
            stream.send(
                    WatchRequest.newBuilder()
                            .setCreateRequest(
                                    WatchCreateRequest.newBuilder()
                                            .setKey(ByteString.copyFromUtf8("key/0"))
                                            .setStartRevision(from))
                            .build());
            return stream.await(BOUND, 0, "the end of the watch", WatchResponse::getCanceled);
        }
    }
}
