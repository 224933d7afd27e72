package io.leme.testbed.body;

import static io.leme.testbed.body.PodText.join;

/// Creates request bodies that are within the limit of 3 MiB, and expensive for a server.
public final class LargeBodies {
    private LargeBodies() {}

    public static String podWithContainers(int count) {
        return "{\"metadata\":{\"name\":\"huge\"},\"spec\":{\"containers\":[%s]}}"
                .formatted(join(count, i -> "{\"name\":\"c" + i + "\",\"image\":\"i\"}"));
    }

    public static String configMapWithBadLabels(int count) {
        return "{\"metadata\":{\"name\":\"labels\",\"labels\":{%s}}}"
                .formatted(join(count, i -> "\"-bad " + i + "\":\"-\""));
    }

    /// Also a strategic merge patch that sets all variables to `value`.
    public static String podTemplateWithVariables(int count, String value) {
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
    public static String secret(int bytes) {
        return "{\"metadata\":{\"generateName\":\"large-\"},\"data\":{\"a\":\"%s\"}}"
                .formatted("x".repeat(bytes));
    }
}
