package io.leme.gateway.history.store;

import io.leme.common.top.KeyGrouping;
import io.leme.common.top.RowLimit;
import io.leme.machinery.meta.option.QueryParameters;
import io.leme.machinery.meta.status.ApiErrors;
import java.nio.charset.StandardCharsets;

/// The parameters of a `Top` request.
public record TopRequestOptions(KeyGrouping grouping, RowLimit limit) {
    /// Reads the parameters of `stores/NAME/top`.
    ///
    /// @param root the prefix of the gateway's keys, with its slash. The store may have the keys of
    ///   others beside them, on which no permission in the gateway has a bearing.
    /// @throws ApiException BadRequest
    public static TopRequestOptions parse(QueryParameters query, String root) {
        String prefix = query.text("prefix").isEmpty() ? root : query.text("prefix");
        if (!prefix.startsWith(root)) {
            throw ApiErrors.badRequest("prefix must begin with " + root);
        }
        boolean byBytes =
                switch (query.text("sort")) {
                    case "", "count" -> false;
                    case "bytes" -> true;
                    default -> throw ApiErrors.badRequest("sort must be count or bytes");
                };
        try {
            return new TopRequestOptions(
                    new KeyGrouping(key(prefix), number(query, "depth", KeyGrouping.DEFAULT_DEPTH)),
                    new RowLimit(number(query, "limit", RowLimit.DEFAULT_ROWS), byBytes));
        } catch (IllegalArgumentException invalid) {
            throw ApiErrors.badRequest(String.valueOf(invalid.getMessage()));
        }
    }

    private static int number(QueryParameters query, String name, int standard) {
        String text = query.text(name);
        try {
            return text.isEmpty() ? standard : Integer.parseInt(text);
        } catch (NumberFormatException _) {
            throw ApiErrors.badRequest(name + " must be a whole number");
        }
    }

    /// A text as a key of [KeyGrouping].
    public static String key(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
