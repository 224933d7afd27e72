package io.leme.gateway.keys.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class EncodedRangeTest {
    private final AtomicInteger cancellations = new AtomicInteger();
    private final RangeResponse.Builder response =
            RangeResponse.newBuilder()
                    .setHeader(ResponseHeader.newBuilder().setMemberId(3).setRevision(7))
                    .setCount(100);
    private ByteString fields = ByteString.EMPTY;

    EncodedRangeTest() {
        for (int i = 0; i < 100; i++) {
            response.addKvsBuilder().setValue(ByteString.copyFrom(new byte[1000]));
        }
    }

    @Test
    void onlyTheRevisionIsKeptOfTheMembersHeader() {
        EncodedRange range = receive(response.build().getSerializedSize()).orElseThrow();

        assertThat(range.revision()).isEqualTo(7);
        assertThat(range.bytes()).isEqualTo(fields.size());
        assertThat(fields).isEqualTo(response.clearHeader().build().toByteString());
        assertThat(cancellations).hasValue(0);
    }

    @Test
    void aResponseThatDoesNotFitIsCancelledOnceAndNeverPassedOnInPart() {
        assertThat(receive(response.build().getSerializedSize() - 1)).isEmpty();
        assertThat(receive(10_000)).isEmpty();
        assertThat(cancellations).hasValue(2);
    }

    @Test
    void aCopyThatRunsOutOfMemoryCancelsTheResponse() {
        Consumer<ByteBuffer> failing =
                _ -> {
                    throw new OutOfMemoryError("direct buffer memory");
                };

        assertThat(receive(_ -> true, failing)).isEmpty();
        assertThat(cancellations).hasValue(1);
    }

    private Optional<EncodedRange> receive(int roomBytes) {
        var left = new AtomicInteger(roomBytes);
        return receive(
                bytes -> left.addAndGet(-bytes) >= 0,
                piece -> fields = fields.concat(ByteString.copyFrom(piece)));
    }

    private Optional<EncodedRange> receive(IntPredicate room, Consumer<ByteBuffer> copy) {
        return EncodedRange.method(room, copy, cancellations::incrementAndGet)
                .parseResponse(KVGrpc.getRangeMethod().streamResponse(response.build()));
    }
}
