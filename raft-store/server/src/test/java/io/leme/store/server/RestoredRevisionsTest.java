package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.leme.store.cli.snapshot.CommandRun;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Restores and forced starts give out no revision twice.
@Tag("cluster")
final class RestoredRevisionsTest {
    @TempDir private Path directory;

    @Test
    void membersThatAreRestoredOneByOneAgreeOnRevisionsThatNoEarlierRestoreHad() throws Exception {
        Path file = directory.resolve("saved.db");
        long seen;
        try (var source = new InProcessMember(directory, "source")) {
            source.start().awaitReady();
            source.put("saved");
            var url = URI.create("http://127.0.0.1:" + source.clientPort());
            var member =
                    new SnapshotDownload.Member(
                            url, Optional.empty(), Optional.empty(), Optional.empty());
            new SnapshotDownload(member).to(file);
            source.put("lost");
            seen = revision(source);
        }

        for (String round : new String[] {"first", "second"}) {
            try (var a = new InProcessMember(directory.resolve(round), "a");
                    var b = new InProcessMember(directory.resolve(round), "b")) {
                String founders = "--initial-cluster=a=%s,b=%s".formatted(a.peerUrl, b.peerUrl);
                restore(file, a, founders).start(founders);
                restore(file, b, founders).start(founders).awaitReady();
                a.awaitReady();

                assertThat(revision(a)).isEqualTo(revision(b)).isGreaterThan(seen);
                assertCompacted(b, seen);
                a.put("new");
                assertThat(b.all().getKvsList()).hasSize(2).isEqualTo(a.all().getKvsList());
                seen = revision(a);
            }
        }
    }

    @Test
    void aForcedStartBumpsOnceUnlessItIsToldNotTo() throws Exception {
        try (var a = new InProcessMember(directory, "a")) {
            a.start().awaitReady();
            a.put("key");
            assertThat(revisionAfterStart(a, "--force-new-cluster", "--bump-revision=0"))
                    .isEqualTo(2);
            assertThat(revisionAfterStart(a)).isEqualTo(2);

            long bumped = revisionAfterStart(a, "--force-new-cluster");

            assertThat(bumped).isGreaterThan(1_000_000_000);
            assertCompacted(a, 2);
            assertThat(revisionAfterStart(a, "--force-new-cluster")).isEqualTo(bumped);
        }
    }

    private static InProcessMember restore(Path file, InProcessMember member, String founders) {
        var run =
                CommandRun.restore(
                        file.toString(),
                        founders,
                        "--name=" + member.name,
                        "--data-dir=" + member.directory,
                        "--initial-advertise-peer-urls=" + member.peerUrl);
        assertThat(run.outputWith(0)).endsWith("restored revision 2\n");
        return member;
    }

    private static long revisionAfterStart(InProcessMember member, String... flags)
            throws Exception {
        member.stop();
        member.start(flags).awaitReady();
        return revision(member);
    }

    private static long revision(InProcessMember member) {
        return member.all().getHeader().getRevision();
    }

    private static void assertCompacted(InProcessMember member, long revision) {
        var past =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key"))
                        .setRevision(revision);
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(member.channel()).range(past.build()))
                .hasMessageContaining("compacted");
    }
}
