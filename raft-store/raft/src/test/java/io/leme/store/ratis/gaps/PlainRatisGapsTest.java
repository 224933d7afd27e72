package io.leme.store.ratis.gaps;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.store.ratis.gaps.Entries.after;
import static io.leme.store.ratis.gaps.Entries.message;
import static io.leme.store.ratis.gaps.Entries.voters;
import static io.leme.store.ratis.gaps.Entries.write;
import static io.leme.store.ratis.gaps.PlainServer.peers;
import static io.leme.store.ratis.gaps.PlainServer.sentBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The gaps in the safety of an unpatched Ratis, which docs/internals/ratis.md describes. Each test
/// asserts the *wrong* behaviour, so it fails when a release closes the gap and its patch can go.
@Tag("server")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PlainRatisGapsTest {
    private static final List<FutureTask<?>> CLOSING = new ArrayList<>();

    @TempDir static Path directory;

    private final PlainServer plain = new PlainServer();
    private final RaftProperties properties = PlainServer.properties();

    private RaftServer.Division a;

    /// In the background, because Ratis waits a second for the thread that writes the log.
    @AfterEach
    void close() {
        plain.flush.complete(null);
        plain.truncation.complete(null);
        plain.votes.complete(null);
        var closing =
                new FutureTask<>(() -> {
                    a.getRaftServer().close();
                    return a;
                });
        CLOSING.add(closing);
        Thread.ofPlatform().start(closing);
    }

    @AfterAll
    static void awaitClosing() throws InterruptedException, ExecutionException {
        for (FutureTask<?> closing : CLOSING) {
            var _ = closing.get();
        }
    }

    @Test
    void aLeaderThatIsCutOffServesLinearizableReads() throws IOException {
        // For regular heartbeats, because Ratis may miss the request for one.
        RaftServerConfigKeys.Rpc.setTimeoutMin(
                properties, TimeDuration.ONE_MILLISECOND.multiply(100));
        // An entry for the commit index would move that index between the reads.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        start();
        send(message(1, write(1, 0)));
        takeOver();
        eventually(() -> a.getInfo().isLeaderReady());
        // Twice, because Ratis answers a read before it notes that the index is confirmed.
        assertThat(read()).isTrue();
        assertThat(read()).isTrue();

        plain.peersAreReachable = false;

        assertThat(read()).isTrue();
    }

    @Test
    void aHeartbeatCommitsAFirstEntryThatTheLeaderDoesNotHave() throws IOException {
        start();
        send(message(1, write(1, 0)));

        send(message(2).setLeaderCommit(0));

        assertThat(a.getRaftLog().getLastCommittedIndex()).isZero();
        assertThat(send(message(2, write(2, 0)))).isEqualTo(AppendResult.INCONSISTENCY);
    }

    @Test
    void entriesAreAcknowledgedAfterAVoteForALogWithoutThem() throws IOException {
        start();
        CompletableFuture<AppendResult> append;
        try (var _ = ((RaftLogBase) a.getRaftLog()).writeLock()) {
            append =
                    CompletableFuture.supplyAsync(
                            () -> send(message(1, write(1, 0))), Thread::startVirtualThread);
            eventually(() -> a.getInfo().getLeaderId() != null);
            var emptyLog =
                    RequestVoteRequestProto.newBuilder()
                            .setServerRequest(sentBy("c"))
                            .setCandidateTerm(2);
            assertThat(
                            a.getRaftServer()
                                    .requestVote(emptyLog.build())
                                    .getServerReply()
                                    .getSuccess())
                    .isTrue();
        }
        assertThat(append.join()).isEqualTo(AppendResult.SUCCESS);
    }

    @Test
    void anEntryThatComesAgainIsAcknowledgedBeforeItIsOnDisk() throws IOException {
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        start();
        plain.flush = new CompletableFuture<>();
        var _ = sendAsync(message(1, write(1, 0)));

        assertThat(send(message(1, write(1, 0)))).isEqualTo(AppendResult.SUCCESS);

        assertThat(a.getRaftLog().getFlushIndex()).isEqualTo(-1);
    }

    @Test
    void anEntryThatReplacesAnotherIsAcknowledgedBeforeItIsOnDisk() throws IOException {
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        start();
        send(message(1, write(1, 0), write(1, 1)));
        plain.flush = new CompletableFuture<>();
        plain.truncation = new CompletableFuture<>();

        // With a second entry in the queue, the first one is not flushed by itself.
        var replacing = sendAsync(after(1, write(2, 1)));
        var _ = sendAsync(after(2, write(2, 2)));
        plain.truncation.complete(null);

        assertThat(replacing.join().getMatchIndex()).isEqualTo(1);
        assertThat(a.getRaftLog().getFlushIndex()).isZero();
    }

    @Test
    void aLateCopyOfAnEntryTakesALaterConfigurationOutOfForce() throws IOException {
        start();
        send(message(1, write(1, 0), voters(1, 1, peers("a", "b"), peers("a", "b", "c"))));

        send(message(1, write(1, 0)));

        assertThat(a.getRaftLog().get(1).hasConfigurationEntry()).isTrue();
        assertThat(a.getRaftConf().getLogEntryIndex()).isLessThan(1);
    }

    @Test
    void aDeposedLeadersOfferOfASnapshotReplacesTheConfiguration() throws IOException {
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
        start();
        var old = voters(1, 0, peers("a", "b", "c"), peers());
        send(message(2, old, voters(2, 1, peers("a", "b"), peers())).setLeaderCommit(1));

        var offer = Entries.notification(1, old).setServerRequest(sentBy("c")).build();

        assertThat(a.getRaftServer().installSnapshot(offer).getResult().name())
                .isEqualTo("NOT_LEADER");
        assertThat(a.getRaftConf().getCurrentPeers()).hasSize(3);
    }

    @Test
    void aNewLeaderLeavesAJointConfigurationThatIsNotCommitted() throws IOException {
        start();
        send(message(1, voters(1, 0, peers("a"), peers("a", "b", "c"))));
        plain.peersAreReachable = false;

        takeOver();

        // Neither b nor c has any entry, and they are a quorum of the only configuration they know.
        eventually(() -> a.getRaftLog().getLastCommittedIndex() >= 1);
    }

    @Test
    void aCandidateBeginsATermWhileAVoteHoldsTheServersLock() throws IOException {
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                properties, TimeDuration.ONE_MILLISECOND);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                properties, TimeDuration.ONE_MILLISECOND.multiply(100));
        plain.votes = new CompletableFuture<>();
        start();
        eventually(() -> a.getInfo().isCandidate());

        RaftServer.Division lock = a;
        synchronized (lock) {
            assertThat(a.getInfo().getCurrentTerm()).isZero();
            plain.votes.complete(null);
            eventually(() -> a.getInfo().getCurrentTerm() > 0);
        }
    }

    @Test
    void aTermThatCouldNotBeSavedIsUsed() throws IOException {
        start();
        Files.createDirectory(file("raft-meta.tmp"));
        assertThat(sendAsync(message(5))).isCompletedExceptionally();

        assertThat(send(message(5, write(5, 0)))).isEqualTo(AppendResult.SUCCESS);

        assertThat(file("raft-meta")).content().contains("term=0");
    }

    @Test
    void aTruncationThatFailsIsReportedAsDone() throws IOException {
        start();
        send(message(1, write(1, 0), write(1, 1)));
        // A directory cannot be opened for writing, whoever runs the test.
        Files.delete(file("log_inprogress_0"));
        Files.createDirectory(file("log_inprogress_0"));

        assertThat(a.getRaftLog().truncate(1).join()).isZero();

        assertThat(file("log_0-0")).doesNotExist();
    }

    @Test
    void entriesForAnotherServerAreAcknowledged() throws IOException {
        start();
        var toC = sentBy("b").setReplyId(ByteString.copyFromUtf8("c"));

        assertThat(PlainServer.send(a, toC, message(1, write(1, 0))).join().getResult())
                .isEqualTo(AppendResult.SUCCESS);
    }

    private void start() throws IOException {
        a = plain.start(Files.createTempDirectory(directory, "a"), properties);
    }

    private AppendResult send(AppendEntriesRequestProto.Builder message) {
        return sendAsync(message).join().getResult();
    }

    private CompletableFuture<AppendEntriesReplyProto> sendAsync(
            AppendEntriesRequestProto.Builder message) {
        return PlainServer.send(a, sentBy("b"), message);
    }

    /// As after a transfer of the leadership by `b`.
    private void takeOver() throws IOException {
        var request =
                StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(sentBy("b"))
                        .setLeaderLastEntry(a.getRaftLog().getLastEntryTermIndex().toProto());
        a.getRaftServer().startLeaderElection(request.build());
    }

    private boolean read() throws IOException {
        var request =
                RaftClientRequest.newBuilder()
                        .setClientId(ClientId.randomId())
                        .setServerId(a.getId())
                        .setGroupId(PlainServer.GROUP.getGroupId())
                        .setMessage(Message.EMPTY)
                        .setType(RaftClientRequest.readRequestType());
        return a.getRaftServer().submitClientRequest(request.build()).isSuccess();
    }

    private Path file(String name) {
        return a.getRaftStorage().getStorageDir().getCurrentDir().toPath().resolve(name);
    }
}
