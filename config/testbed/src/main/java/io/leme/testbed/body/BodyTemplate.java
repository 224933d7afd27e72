package io.leme.testbed.body;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/// An encoded body with placeholders. A value has the length of its placeholder, so that the
/// lengths in protobuf stay right.
///
/// Threads: any.
public final class BodyTemplate {
    private final byte[] encoded;
    private final List<String> placeholders;
    private final int[][] offsets;

    private BodyTemplate(byte[] encoded, List<String> placeholders) {
        this.encoded = encoded;
        this.placeholders = List.copyOf(placeholders);
        String bytes = new String(encoded, StandardCharsets.ISO_8859_1);
        this.offsets = placeholders.stream().map(each -> find(bytes, each)).toArray(int[][]::new);
    }

    /// @param placeholders ASCII; each may occur any number of times
    public static BodyTemplate json(String json, List<String> placeholders) {
        return new BodyTemplate(json.getBytes(StandardCharsets.UTF_8), placeholders);
    }

    /// @param json of an object of a built-in kind, whose placeholders are in plain strings
    public static BodyTemplate protobuf(String json, List<String> placeholders) {
        return new BodyTemplate(ProtobufBodies.of(json), placeholders);
    }

    /// A placeholder that differs from those with other letters.
    public static String placeholder(char letter, int length) {
        return "~" + String.valueOf(letter).repeat(length - 1);
    }

    /// @param values ASCII, one for each placeholder
    public byte[] fill(String... values) {
        byte[] body = encoded.clone();
        for (int i = 0; i < offsets.length; i++) {
            byte[] value = values[i].getBytes(StandardCharsets.US_ASCII);
            if (value.length != placeholders.get(i).length()) {
                throw new IllegalArgumentException(
                        values[i] + " does not have the length of " + placeholders.get(i));
            }
            for (int offset : offsets[i]) {
                System.arraycopy(value, 0, body, offset, value.length);
            }
        }
        return body;
    }

    private static int[] find(String bytes, String placeholder) {
        return IntStream.iterate(
                        bytes.indexOf(placeholder),
                        at -> at >= 0,
                        at -> bytes.indexOf(placeholder, at + placeholder.length()))
                .toArray();
    }
}
