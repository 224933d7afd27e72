package io.leme.store.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageReaderTest {
    private final MessageReader reader = new MessageReader();
    private final List<byte[]> read = new ArrayList<>();

    @Test
    void messagesAreTheSameHoweverTheirBytesAreCut() {
        var random = new Random(1);
        List<byte[]> sent = new ArrayList<>();
        ByteBuf wire = Unpooled.buffer();
        for (int size : new int[] {0, 1, 0, 4, 5, 3000, 9 << 20, 0, 70_000, 2 << 20, 0}) {
            byte[] message = new byte[size];
            random.nextBytes(message);
            sent.add(message);
            wire.writeByte(0).writeInt(size).writeBytes(message);
        }
        while (wire.isReadable()) {
            int piece = random.nextInt(1 << random.nextInt(18));
            reader.read(wire.readSlice(Math.min(piece, wire.readableBytes())), read::add);
        }
        assertThat(read)
                .zipSatisfy(sent, (got, wanted) -> assertThat(Arrays.equals(got, wanted)).isTrue());
        assertThat(reader.isInsideMessage()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "1, 10, UNIMPLEMENTED",
        "0, -1, RESOURCE_EXHAUSTED",
        "0, 200000000, RESOURCE_EXHAUSTED"
    })
    void aMessageThatIsCompressedOrTooLargeIsRefused(int flag, int length, String status) {
        assertThatThrownBy(() ->
                        reader.read(Unpooled.buffer().writeByte(flag).writeInt(length), read::add))
                .hasMessageStartingWith(status);
    }
}
