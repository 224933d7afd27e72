package io.leme.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.ResponseHeader;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The second start of a member, on the directory of the first.
@Tag("server")
class StartAgainTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("a");

    @TempDir Path directory;

    @Test
    void theDirectorySaysWhoTheMemberIsAndNotTheFlagsForTheFirstStart() throws Exception {
        ResponseHeader first;
        try (RunningStore store = RunningStore.start(directory, "http")) {
            first = put(store);
        }

        // Its own URLs are others than before, too.
        try (RunningStore store =
                RunningStore.start(
                        directory,
                        "http",
                        "--initial-cluster=elsewhere=http://127.0.0.1:1",
                        "--initial-cluster-state=existing",
                        "--initial-cluster-token=other")) {
            ResponseHeader second = put(store);

            assertThat(second.getClusterId()).isEqualTo(first.getClusterId());
            assertThat(second.getMemberId()).isEqualTo(first.getMemberId());
            assertThat(second.getRevision()).isEqualTo(first.getRevision() + 1);
        }
    }

    private static ResponseHeader put(RunningStore store) {
        ManagedChannel channel = store.connect();
        var put = PutRequest.newBuilder().setKey(KEY).build();
        return KVGrpc.newBlockingStub(channel).put(put).getHeader();
    }
}
