package io.leme.store.rpc.history;

import static io.leme.store.StoreCalls.putRequest;
import static io.leme.store.StoreCalls.withHeader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.leme.store.RunningStore;
import io.leme.wire.history.Author;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.history.ChangesResponse;
import io.leme.wire.history.HistoryGrpc;
import io.leme.wire.history.KeyRange;
import io.leme.wire.history.LocateRequest;
import io.leme.wire.history.Moment;
import io.leme.wire.rpc.KVGrpc;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The service of a running member. `UserRightsTest` has its permissions.
@Tag("server")
final class HistoryServiceTest {
    private static final Author ANN =
            Author.newBuilder()
                    .setUser("ann")
                    .setClient("kubectl")
                    .setVerb("patch")
                    .setAuditId("7")
                    .setImpersonator("bob")
                    .build();

    @AutoClose private static RunningStore store;
    private static ManagedChannel channel;
    private static HistoryGrpc.HistoryBlockingStub history;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        store = RunningStore.start(directory, "http");
        channel = store.inProcessChannel("gateway");
        history = HistoryGrpc.newBlockingStub(channel);
    }

    @Test
    void aChangeShowsItsAuthorAndAMomentDoesNot() throws Exception {
        put("authored", "1");
        long revision = put("authored", "2");

        ChangesResponse page =
                history.changes(
                        of("authored").setNewestFirst(true).setPrevKv(true).setLimit(1).build());
        Moment moment =
                history.locate(LocateRequest.newBuilder().setRevision(revision).build()).getFound();

        assertThat(page.getChangesList())
                .singleElement()
                .satisfies(change -> {
                    assertThat(change.getEvent().getKv().getValue().toStringUtf8()).isEqualTo("2");
                    assertThat(change.getEvent().getPrevKv().getValue().toStringUtf8())
                            .isEqualTo("1");
                    assertThat(change.getStamp().getAuthor()).isEqualTo(ANN);
                    assertThat(change.getStamp().getTimeMillis()).isPositive();
                    assertThat(moment.getStamp())
                            .isEqualTo(
                                    change.getStamp().toBuilder()
                                            .clearAuthor()
                                            .clearStoreUser()
                                            .build());
                });
        assertThat(page.getNext().getRevision()).isEqualTo(revision - 1);
        assertThat(store.get("/metrics"))
                .containsPattern("grpc_server_started_total.*Changes.*lemepb.History.* [1-9]");
    }

    @Test
    void aPageEndsAtTheLimitOfTheStoreWhateverIsAskedFor() {
        for (int i = 0; i < 3; i++) {
            put("large", "x".repeat(600_000));
        }

        ChangesResponse first = history.changes(of("large").setMaxBytes(Long.MAX_VALUE).build());
        ChangesResponse second = history.changes(of("large").setStart(first.getNext()).build());

        assertThat(first.getChangesCount()).isEqualTo(2);
        assertThat(second.getChangesCount()).isEqualTo(1);
        assertThat(second.hasNext()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "-1, 0, 0", "1, -1, 0", "1025, 0, 0", "1, 0, -1"})
    void aBadRequestIsRefused(int ranges, long from, long limit) {
        var request = ChangesRequest.newBuilder().setFromRevision(from).setLimit(limit);
        if (ranges < 0) {
            request.addRanges(KeyRange.getDefaultInstance());
        } else {
            request.addAllRanges(Collections.nCopies(ranges, of("a").getRanges(0)));
        }

        assertThatThrownBy(() -> history.changes(request.build()))
                .hasMessageStartingWith("INVALID_ARGUMENT");
    }

    private static ChangesRequest.Builder of(String key) {
        return ChangesRequest.newBuilder()
                .addRanges(KeyRange.newBuilder().setKey(ByteString.copyFromUtf8(key)));
    }

    private static long put(String key, String value) {
        var author = Metadata.Key.of("leme-author-bin", Metadata.BINARY_BYTE_MARSHALLER);
        return KVGrpc.newBlockingStub(withHeader(channel, author, ANN.toByteArray()))
                .put(putRequest(key, value))
                .getHeader()
                .getRevision();
    }
}
