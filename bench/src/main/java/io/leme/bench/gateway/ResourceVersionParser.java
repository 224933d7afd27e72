package io.leme.bench.gateway;

/// Finds the resource version in a JSON response without parsing all of it.
public final class ResourceVersionParser {
    private static final String FIELD = "\"resourceVersion\":\"";

    private ResourceVersionParser() {}

    /// The first resource version; empty if there is none.
    public static String first(String json) {
        int from = json.indexOf(FIELD);
        if (from < 0) {
            return "";
        }
        int start = from + FIELD.length();
        return json.substring(start, json.indexOf('"', start));
    }
}
