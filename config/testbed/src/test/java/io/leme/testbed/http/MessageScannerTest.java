package io.leme.testbed.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

public class MessageScannerTest {
    private final List<ObjectHead> found = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 200, 100_000})
    void aListGivesItsItemsAndItsMetadataHoweverItIsCut(int pieceBytes) {
        ByteString metadata = text(2, "9").concat(text(3, "next"));
        ByteString list =
                field(2, object("a", "7"))
                        .concat(field(2, object("b", "8")))
                        .concat(field(1, metadata));
        MessageScanner scanner = MessageScanner.ofList(found::add);

        feed(scanner, envelope(list), pieceBytes);

        assertThat(found)
                .containsExactly(
                        new ObjectHead("", "a", "uid-a", "7"),
                        new ObjectHead("", "b", "uid-b", "8"));
        assertThat(scanner.listVersion()).isEqualTo("9");
        assertThat(scanner.continueToken()).isEqualTo("next");
        assertThat(scanner.isComplete()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 200, 100_000})
    void aWatchGivesEachEvent(int pieceBytes) {
        MessageScanner scanner = MessageScanner.ofWatch(found::add);

        feed(scanner, event("ADDED", "a", "7").concat(event("BOOKMARK", "", "8")), pieceBytes);

        assertThat(found)
                .containsExactly(
                        new ObjectHead("ADDED", "a", "uid-a", "7"),
                        new ObjectHead("BOOKMARK", "", "uid-", "8"));
        assertThat(scanner.isMalformed()).isFalse();
    }

    @Test
    void anObjectThatIsCutOffIsNotComplete() {
        ByteString whole = envelope(object("a", "7"));
        MessageScanner scanner = MessageScanner.ofObject(found::add);

        feed(scanner, whole.substring(0, whole.size() - 10), 100);

        assertThat(found).isEmpty();
        assertThat(scanner.isComplete()).isFalse();
    }

    @Test
    void jsonIsMalformed() {
        MessageScanner scanner = MessageScanner.ofObject(found::add);

        feed(scanner, ByteString.copyFromUtf8("{\"kind\":\"Pod\"}"), 100);

        assertThat(scanner.isMalformed()).isTrue();
    }

    @Test
    void aFieldThatIsLongerThanItsMessageIsMalformed() {
        MessageScanner scanner = MessageScanner.ofObject(found::add);

        feed(scanner, envelope(field(1, text(1, "name").substring(0, 4))), 100);

        assertThat(found).isEmpty();
        assertThat(scanner.isMalformed()).isTrue();
    }

    /// With its length, and with the type after the object.
    public static ByteString event(String type, String name, String version) {
        ByteString event =
                field(2, field(1, envelope(object(name, version)))).concat(text(1, type));
        return ByteString.copyFrom(ByteBuffer.allocate(4).putInt(event.size()).flip())
                .concat(event);
    }

    /// Its spec comes first, and has fields with the numbers of those that are wanted.
    private static ByteString object(String name, String version) {
        ByteString generation =
                UnknownFieldSet.newBuilder()
                        .addField(7, UnknownFieldSet.Field.newBuilder().addVarint(300).build())
                        .build()
                        .toByteString();
        ByteString metadata =
                text(6, version)
                        .concat(generation)
                        .concat(text(1, name))
                        .concat(text(5, "uid-" + name));
        return field(2, text(1, "x".repeat(500))).concat(field(1, metadata));
    }

    private static ByteString envelope(ByteString message) {
        return ByteString.copyFrom("k8s\0", UTF_8)
                .concat(field(1, text(2, "Pod")))
                .concat(field(2, message))
                .concat(text(3, ""));
    }

    private static ByteString text(int number, String value) {
        return field(number, ByteString.copyFromUtf8(value));
    }

    private static ByteString field(int number, ByteString value) {
        var field = UnknownFieldSet.Field.newBuilder().addLengthDelimited(value).build();
        return UnknownFieldSet.newBuilder().addField(number, field).build().toByteString();
    }

    private static void feed(MessageScanner scanner, ByteString bytes, int pieceBytes) {
        byte[] all = bytes.toByteArray();
        for (int at = 0; at < all.length; at += pieceBytes) {
            scanner.read(
                    Unpooled.wrappedBuffer(all)
                            .setIndex(at, Math.min(all.length, at + pieceBytes)));
        }
    }
}
