package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.HistoryClient;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Selects changes, which are read newest first.
///
/// @param terms of the field selector
record ChangeSelection(List<String> terms) {
    private static final int PAGE_SIZE = 500;

    /// @param fields of the changed objects, such as `namespace`
    static ChangeSelection of(Map<String, String> fields) {
        return new ChangeSelection(
                fields.entrySet().stream()
                        .map(each -> term("object." + each.getKey(), each.getValue()))
                        .toList());
    }

    ChangeSelection with(String field, String value) {
        return new ChangeSelection(
                Stream.concat(terms.stream(), Stream.of(term(field, value))).toList());
    }

    /// Reads changes for as long as there are more and `reader` returns true.
    ///
    /// @param afterPage runs before the next page is waited for
    void read(HistoryClient history, Predicate<JsonNode> reader, Runnable afterPage) {
        ApiPath path =
                HistoryClient.GROUP
                        .child("changes")
                        .with("fieldSelector", String.join(",", terms))
                        .with("limit", Integer.toString(PAGE_SIZE));
        history.readPages(
                path,
                ClusterConnection.JSON,
                page -> {
                    for (JsonNode change : page.path("items")) {
                        if (!reader.test(change)) {
                            return false;
                        }
                    }
                    afterPage.run();
                    return true;
                });
    }

    private static String term(String field, String value) {
        return field + "=" + value.replaceAll("[\\\\,=]", "\\\\$0");
    }
}
