package io.leme.gateway.keys.store;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.common.space.LeaseRotation;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpaceLayoutTest {
    private static final String ROOT = SpaceLayout.root("/registry");

    /// Released clusters have these keys.
    @Test
    void theStoredKeysNeverChange() {
        var layout = new SpaceLayout(ROOT, "u-1");

        assertThat(
                        List.of(
                                layout.stored(copyFromUtf8("a/b")),
                                layout.storedEnd(SpaceLayout.NO_END),
                                layout.lease(-2),
                                layout.offset(),
                                layout.owner(),
                                layout.ownerMark()))
                .map(ByteString::toStringUtf8)
                .containsExactly(
                        "/kv/registry/u-1/k/a/b",
                        "/kv/registry/u-1/k0",
                        "/kv/registry/u-1/l/fffffffffffffffe",
                        "/kv/registry/u-1/offset",
                        "/kv/registry/u-1/owner",
                        "leme /kv/registry/u-1/");
        assertThat(LeaseRotation.rotate(7, 100)).isEqualTo(107);
    }

    @Test
    void noUidLiesInsideTheSpaceOfAnother() {
        ByteString key = new SpaceLayout(ROOT, "u/k").stored(copyFromUtf8("a"));

        assertThat(key.startsWith(new SpaceLayout(ROOT, "u").space())).isFalse();
        assertThat(SpaceLayout.uidOf(ROOT, key)).contains("u/k");
        assertThat(SpaceLayout.uidOf(ROOT, copyFromUtf8(ROOT + "%zz/k/a"))).isEmpty();
    }
}
