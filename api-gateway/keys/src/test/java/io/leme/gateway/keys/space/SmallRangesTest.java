package io.leme.gateway.keys.space;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.gateway.keys.store.Operations;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import org.junit.jupiter.api.Test;

class SmallRangesTest {
    @Test
    void aRangeIsSmallFromAReadOfFewKeysUntilOneOfMany() {
        var small = new SmallRanges();
        RangeRequest range = Operations.prefix(ByteString.copyFromUtf8("a")).build();
        assertThat(small.has(range)).isFalse();

        small.note(range, RangeResponse.newBuilder().setCount(3).build());
        assertThat(small.has(range)).isTrue();
        assertThat(small.has(range.toBuilder().setRevision(7).build())).isFalse();
        assertThat(small.has(Operations.prefix(ByteString.EMPTY).build())).isFalse();

        small.note(range, RangeResponse.newBuilder().setCount(1000).build());
        assertThat(small.has(range)).isFalse();
    }
}
