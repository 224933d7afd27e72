package io.leme.store.rpc.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonObjectSplitterTest {
    private static final int MAX_BYTES = 4 << 20;

    private final JsonObjectSplitter splitter = new JsonObjectSplitter(MAX_BYTES);

    @Test
    void objectsAreFoundWhereverTheTextIsCut() throws IOException {
        List<String> objects = List.of("{}", "{\"a\":{\"b\":[{}]}}", "{\"}\\\"{\":\"\\\\\"}");
        String text = " " + String.join("\r\n", objects) + "\t";
        for (int cut = 0; cut <= text.length(); cut++) {
            List<String> found = new ArrayList<>(feed(text.substring(0, cut)));
            found.addAll(feed(text.substring(cut)));

            assertThat(found).isEqualTo(objects);
            assertThat(splitter.bufferedBytes()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "null", "}", "{},{}"})
    void nothingElseMayBeBetweenThem(String text) {
        assertThatThrownBy(() -> feed(text)).hasMessage("a request must be a JSON object");
    }

    @Test
    void anObjectWithoutEndIsRefused() throws IOException {
        feed("{" + " ".repeat(MAX_BYTES - 1));

        assertThatThrownBy(() -> feed(" ")).hasMessage("the request is too large");
    }

    private List<String> feed(String text) throws IOException {
        splitter.append(Unpooled.wrappedBuffer(text.getBytes(UTF_8)));
        List<String> found = new ArrayList<>();
        for (var next = splitter.next(); next.isPresent(); next = splitter.next()) {
            found.add(next.get().toStringUtf8());
        }
        return found;
    }
}
