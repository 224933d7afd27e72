package io.leme.store.server;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.leme.common.file.DurableFiles;
import io.leme.store.base.DamagedDataException;
import io.leme.store.server.repair.DamageJournal;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.StatusRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two members lose writes that the third has, and go on without it.
@Tag("cluster")
class ForkedHistoryTest {
    @TempDir Path directory;

    private InProcessMember a;
    private InProcessMember b;
    private InProcessMember c;

    @BeforeEach
    void found() throws Exception {
        a = new InProcessMember(directory, "a");
        b = new InProcessMember(directory, "b");
        c = new InProcessMember(directory, "c");
        start(a, b, c);
        a.put("old");
    }

    @AfterEach
    void stop() {
        List.of(a, b, c).forEach(InProcessMember::stop);
    }

    @Test
    void theSurvivorOfTwoEmptiedDisksKeepsItsDataForAForcedCluster() throws Exception {
        stop();
        DurableFiles.deleteTree(b.directory);
        DurableFiles.deleteTree(c.directory);

        theOthersGoOnWithoutIt(List.of("new"));
        a.stop();
        new DamageJournal(a.directory, InstantSource.system())
                .note(new DamagedDataException(DamagedDataException.Part.STATE, "a flipped bit"));
        // The repair finds no member of its past, and drops the finding.
        a.start(founders(), "--heartbeat-interval=10", "--election-timeout=100");
        stop();
        a.start(founders(), "--force-new-cluster").awaitReady();
        assertThat(keys(a)).containsExactly("old");
    }

    @Test
    void aMemberWithANewerImageThanTheOthersServesNothing() throws Exception {
        assertThat(List.of(keys(b), keys(c))).containsOnly(List.of("old"));
        stop();
        DataDirectory.copy(b.directory, directory.resolve("b.image"));
        DataDirectory.copy(c.directory, directory.resolve("c.image"));
        start(a, b, c);
        a.put("lost");
        stop();
        for (InProcessMember member : List.of(b, c)) {
            DurableFiles.deleteTree(member.directory);
            Files.move(directory.resolve(member.name + ".image"), member.directory);
        }

        theOthersGoOnWithoutIt(List.of("new", "old"));
    }

    private void theOthersGoOnWithoutIt(List<String> expected) throws Exception {
        start(b, c);
        b.put("new");

        a.start(founders());

        eventually("it reports the fork", () -> errors(a).contains("differs from the leader's"));
        var local =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("old"))
                        .setSerializable(true);
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(a.channel()).range(local.build()))
                .hasMessageStartingWith("UNAVAILABLE");
        assertThat(answerToEmptyMember(a)).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(answerToEmptyMember(c)).isNotEqualTo(Status.Code.FAILED_PRECONDITION);
        c.put("new");
        assertThat(keys(b)).isEqualTo(expected);
        assertThat(errors(b) + errors(c)).doesNotContain("differs");
    }

    /// Asks for a checkpoint without a lineage. The request is empty, so nobody sends one.
    private static Status.Code answerToEmptyMember(InProcessMember member) {
        var empty = ProtoUtils.marshaller(StatusRequest.getDefaultInstance());
        var checkpoint =
                MethodDescriptor.newBuilder(empty, empty)
                        .setType(MethodDescriptor.MethodType.UNARY)
                        .setFullMethodName("leme.Peer/Checkpoint")
                        .build();
        ManagedChannel channel =
                ManagedChannelBuilder.forAddress("127.0.0.1", member.peerPort)
                        .usePlaintext()
                        .build();
        try {
            var call = channel.newCall(checkpoint, CallOptions.DEFAULT);
            var request = StatusRequest.getDefaultInstance();
            return Status.fromThrowable(
                            catchThrowable(() -> ClientCalls.blockingUnaryCall(call, request)))
                    .getCode();
        } finally {
            channel.shutdownNow();
        }
    }

    private void start(InProcessMember... members) throws Exception {
        for (InProcessMember member : members) {
            member.start(founders());
        }
        for (InProcessMember member : members) {
            member.awaitReady();
        }
    }

    private String founders() {
        return "--initial-cluster=a=%s,b=%s,c=%s".formatted(a.peerUrl, b.peerUrl, c.peerUrl);
    }

    private static List<String> keys(InProcessMember member) {
        return member.all().getKvsList().stream().map(kv -> kv.getKey().toStringUtf8()).toList();
    }

    private static String errors(InProcessMember member) {
        return MaintenanceGrpc.newBlockingStub(member.channel())
                .status(StatusRequest.getDefaultInstance())
                .getErrorsList()
                .toString();
    }
}
