package io.leme.store.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SliceTest {
    private static final Bytes VALUE = Bytes.utf8("0123456789".repeat(500) + "abc");

    @Test
    void aSliceIsLikeACopyOfItsBytes() {
        Bytes slice = new ByteInput(entry(10)).sizedSlice();
        byte[] copied = new byte[VALUE.length()];
        slice.copyTo(copied, 0);
        ByteBuffer put = ByteBuffer.allocate(VALUE.length());
        slice.putTo(put);

        assertThat(slice)
                .isEqualTo(VALUE)
                .isEqualByComparingTo(VALUE)
                .hasSameHashCodeAs(VALUE)
                .hasToString(VALUE.toUtf8());
        assertThat(slice.longHash()).isEqualTo(VALUE.longHash());
        assertThat(slice.successor()).isEqualTo(VALUE.successor());
        assertThat(slice.at(7)).isEqualTo((byte) '7');
        assertThat(
                        List.of(
                                slice.toBuffer(),
                                slice.unsafeBuffer(),
                                put.flip(),
                                ByteBuffer.wrap(copied)))
                .containsOnly(VALUE.toBuffer());
    }

    @Test
    void onlyAValueThatIsMostOfAWritableArraySharesIt() {
        ByteBuffer tight = entry(10);
        assertThat(arrayOf(tight.asReadOnlyBuffer())).hasSize(VALUE.length());
        assertThat(arrayOf(entry(VALUE.length()))).hasSize(VALUE.length());
        assertThat(arrayOf(tight)).hasSizeGreaterThan(VALUE.length());
        assertThat(tight.remaining()).isEqualTo(10);
    }

    @SuppressWarnings("ByteBufferBackingArray") // the whole array is meant
    private static byte[] arrayOf(ByteBuffer entry) {
        return new ByteInput(entry).sizedSlice().unsafeBuffer().array();
    }

    private static ByteBuffer entry(int otherBytes) {
        var output = new ArrayOutput(0);
        output.fixed64(-1);
        output.sized(VALUE);
        output.raw(Bytes.wrap(new byte[otherBytes]));
        return ByteBuffer.wrap(output.toArray()).position(Long.BYTES).slice();
    }
}
