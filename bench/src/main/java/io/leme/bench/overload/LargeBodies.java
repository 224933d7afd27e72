package io.leme.bench.overload;

import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Creates request bodies that are within the limit of 3 MiB, and expensive for a server.
final class LargeBodies {
    private LargeBodies() {}

    static String podWithContainers(int count) {
        return "{\"metadata\":{\"name\":\"huge\"},\"spec\":{\"containers\":[%s]}}"
                .formatted(join(count, i -> "{\"name\":\"c" + i + "\",\"image\":\"i\"}"));
    }

    static String configMapWithBadLabels(int count) {
        return "{\"metadata\":{\"name\":\"labels\",\"labels\":{%s}}}"
                .formatted(join(count, i -> "\"-bad " + i + "\":\"-\""));
    }

    /// Also a strategic merge patch that sets all variables to `value`.
    static String podTemplateWithVariables(int count, String value) {
        return """
        {"metadata":{"name":"patched"},"template":{"spec":{"containers":[\
        {"name":"c","image":"i","env":[%s]}]}}}\
        """
                .formatted(
                        join(count, i -> "{\"name\":\"V" + i + "\",\"value\":\"" + value + "\"}"));
    }

    /// The server generates the name, so that all requests can share one body.
    ///
    /// @param bytes a multiple of four
    static String secret(int bytes) {
        return "{\"metadata\":{\"generateName\":\"large-\"},\"data\":{\"a\":\"%s\"}}"
                .formatted("x".repeat(bytes));
    }

    private static String join(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
    }
}
