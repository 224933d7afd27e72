package io.leme.gateway.http.gzip;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.http.Message;
import io.leme.gateway.http.body.StreamedBody;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/// zlib reads what is written here.
class GzipMemberTest {
    private static final long SEED = Long.getLong("seed", 45);
    private static final int ROUNDS = Integer.getInteger("rounds", 60);

    private final Random random = new Random(SEED);

    @Test
    void anyBytesSurvive() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            byte[] plain = mixture(round < 30 ? round : random.nextInt(1 << random.nextInt(6, 19)));

            assertThat(Arrays.mismatch(inflated(gzip(plain)), plain))
                    .as("round %d of seed %d", round, SEED)
                    .isNegative();
        }
    }

    @Test
    void matchesOfEveryLengthSurvive() throws IOException {
        var plain = new ByteArrayOutputStream();
        for (int length = 1; length < 530; length++) {
            byte[] part = noise(length);
            plain.writeBytes(part);
            plain.writeBytes(part);
        }

        assertThat(inflated(gzip(plain.toByteArray()))).isEqualTo(plain.toByteArray());
    }

    @Test
    void aListOfSimilarObjectsShrinksToLittleMoreThanOneOfThem() throws Exception {
        byte[] object = noise(28_000);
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
        assertThat(sent.size()).isLessThan(3 * object.length);
    }

    @Test
    void noiseHardlyGrows() {
        assertThat(gzip(noise(200_000))).hasSizeLessThan(200_100);
    }

    @Test
    void anEmptyBlockStandsBeforeTheLastOne() {
        for (byte[] plain : List.of(noise(500), new byte[500])) {
            byte[] member = gzip(plain);

            assertThat(Arrays.copyOf(member, member.length - 8))
                    .endsWith(0, 0, -1, -1, 1, 0, 0, -1, -1);
        }
    }

    /// Noise, and copies from near and far, also from around the end of the window.
    private byte[] mixture(int length) {
        byte[] bytes = noise(length);
        for (int at = 1; at < length; at += random.nextInt(1 << random.nextInt(8))) {
            int distance =
                    random.nextInt(4) == 0
                            ? random.nextInt(32_766, 32_771)
                            : 1 + random.nextInt(1 << random.nextInt(17));
            int end = Math.min(length, at + random.nextInt(1 << random.nextInt(12)));
            for (; at < end && distance <= at; at++) {
                bytes[at] = bytes[at - distance];
            }
        }
        return bytes;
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
