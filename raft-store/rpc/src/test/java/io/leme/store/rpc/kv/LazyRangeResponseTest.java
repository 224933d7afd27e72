package io.leme.store.rpc.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Bytes;
import io.leme.store.command.Result;
import io.leme.store.error.StoreError;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Answers whose keys are read while they are sent.
class LazyRangeResponseTest {
    private static final ResponseHeader HEADER =
            ResponseHeader.newBuilder().setRevision(7).setRaftTerm(2).build();

    /// Values that fit the buffer, fill it, or are larger than it.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 127, 128, 1000, 16_300, 16_384, 100_000})
    void whatIsSentIsWhatGeneratedCodeWouldSend(int valueBytes) throws IOException {
        RangeResponse wanted = answer(valueBytes);
        LazyRangeResponse walk =
                new LazyRangeResponse(
                        HEADER,
                        sink -> {
                            give(wanted.getKvsList(), sink);
                            return new Result.Ranged(7, List.of(), 99, true);
                        },
                        () -> false);

        var sent = new ByteArrayOutputStream();
        int count = walk.drainTo(sent);
        walk.requireWhole();

        assertThat(sent.toByteArray()).isEqualTo(wanted.toByteArray()).hasSize(count);
    }

    @Test
    void aFailureEndsTheMessageAndIsTold() throws IOException {
        RangeResponse wanted = answer(10);
        LazyRangeResponse walk =
                new LazyRangeResponse(
                        HEADER,
                        sink -> {
                            give(wanted.getKvsList().subList(0, 2), sink);
                            throw new IllegalStateException("the disk is gone");
                        },
                        () -> false);

        var sent = new ByteArrayOutputStream();
        int count = walk.drainTo(sent);

        assertThat(sent.size()).isEqualTo(count);
        assertThatThrownBy(walk::requireWhole).hasMessage("the disk is gone");
    }

    /// An error would cost gRPC the buffers that it has.
    @Test
    void whereNoMemoryIsLeftTheMessageEndsAndThatIsTold() throws IOException {
        LazyRangeResponse walk =
                new LazyRangeResponse(
                        HEADER,
                        sink -> {
                            give(answer(10_000).getKvsList(), sink);
                            return new Result.Ranged(7, List.of(), 99, true);
                        },
                        () -> false);
        OutputStream exhausted =
                new OutputStream() {
                    @Override
                    public void write(int unused) {
                        throw new OutOfMemoryError("of a test");
                    }
                };

        var _ = walk.drainTo(exhausted);

        assertThatThrownBy(walk::requireWhole).hasMessage(StoreError.NO_ROOM_FOR_ANSWER.text());
    }

    /// As storage does.
    private static void give(List<KeyValue> keys, KeySink sink) {
        for (KeyValue kv : keys) {
            sink.take(
                    Bytes.wrap(kv.getKey().toByteArray()),
                    kv.getValue().asReadOnlyByteBuffer(),
                    kv.getCreateRevision(),
                    kv.getModRevision(),
                    kv.getVersion(),
                    kv.getLease());
        }
    }

    private static RangeResponse answer(int valueBytes) {
        RangeResponse.Builder answer =
                RangeResponse.newBuilder().setHeader(HEADER).setCount(99).setMore(true);
        return BufferedRangeResponseTest.withKeys(answer, valueBytes, 20);
    }
}
