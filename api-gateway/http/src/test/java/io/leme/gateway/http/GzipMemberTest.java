package io.leme.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.http.GzipMember.GzipSource;
import io.leme.gateway.http.resource.StreamedBody;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class GzipMemberTest {
    private final Random random = new Random(1);

    @Test
    void aMemberOfAnyLengthCanBeRead() throws IOException {
        for (int length : List.of(0, 1, 100_000)) {
            byte[] plain = noise(length);

            assertThat(inflated(gzip(plain))).isEqualTo(plain);
        }
    }

    @Test
    void aListOfSimilarObjectsShrinks() throws Exception {
        byte[] object = noise(8_000);
        var plain = new ByteArrayOutputStream();
        var sent = new ByteArrayOutputStream();
        StreamedBody.Content list =
                out -> {
                    for (int i = 0; i < 30; i++) {
                        for (byte[] part : List.of(noise(20 + i % 3), object)) {
                            out.write(part);
                            plain.write(part);
                        }
                    }
                };

        new GzipSource(new StreamedBody(list))
                .writeTo(messages -> {
                    messages.forEach(each -> sent.writeBytes(each.body()));
                    return true;
                });

        assertThat(Arrays.mismatch(inflated(sent.toByteArray()), plain.toByteArray())).isNegative();
        assertThat(sent.size()).isLessThan(plain.size() / 4);
    }

    @Test
    void anEmptyBlockStandsBeforeTheLastOne() {
        for (byte[] plain : List.of(noise(500), new byte[500])) {
            byte[] member = gzip(plain);

            assertThat(Arrays.copyOf(member, member.length - 8)).endsWith(0, 0, -1, -1, 3, 0);
        }
    }

    private byte[] noise(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] gzip(byte[] plain) {
        return GzipMember.of(List.of(Message.of(plain)));
    }

    private static byte[] inflated(byte[] gzip) throws IOException {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
            return in.readAllBytes();
        }
    }
}
