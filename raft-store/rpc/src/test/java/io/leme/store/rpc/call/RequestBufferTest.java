package io.leme.store.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.StatusRuntimeException;
import io.leme.wire.rpc.PutRequest;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestBufferTest {
    private static final Marshaller<PutRequest> PUTS =
            RequestBuffer.inPlace(PutRequest.getDefaultInstance(), PutRequest.parser(), 10);

    @Test
    void aRequestKeepsItsBytesUntilItIsRecycled() {
        RequestBuffer first = buffer("a");
        PutRequest a = PUTS.parse(first);
        PutRequest b = PUTS.parse(buffer("b"));
        assertThat(a).isEqualTo(put("a"));

        first.recycle();
        PutRequest c = PUTS.parse(buffer("c"));
        first.recycle();
        PutRequest d = PUTS.parse(buffer("d"));

        assertThat(a).as("the array is reused").isEqualTo(c);
        assertThat(List.of(b, c, d)).containsExactly(put("b"), put("c"), put("d"));
    }

    @Test
    void aCutRequestIsNotCompletedByTheBytesOfAnEarlierOne() {
        RequestBuffer first = buffer("a");
        var _ = PUTS.parse(first);
        first.recycle();

        var cut = new RequestBuffer(Unpooled.wrappedBuffer(put("b").toByteArray(), 0, 2900));

        assertThatThrownBy(() -> PUTS.parse(cut)).isInstanceOf(StatusRuntimeException.class);
    }

    private static RequestBuffer buffer(String letter) {
        return new RequestBuffer(Unpooled.wrappedBuffer(put(letter).toByteArray()));
    }

    private static PutRequest put(String letter) {
        return PutRequest.newBuilder()
                .setValue(ByteString.copyFromUtf8(letter.repeat(3000)))
                .build();
    }
}
