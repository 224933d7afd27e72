package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.history.diff.Bookkeeping;
import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.HistoryClient;
import io.leme.machinery.meta.GroupKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Selects changes, which are read newest first.
///
/// @param terms of the field selector
record ChangeSelection(List<String> terms) {
    private static final int PAGE_SIZE = 500;
    private static final Set<String> NODE_CONTROLLERS =
            Set.of(
                    "system:apiserver",
                    "system:kube-controller-manager",
                    "system:serviceaccount:kube-system:node-controller");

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
    /// @param expected about how many the reader takes; 0 if that is not known
    /// @param afterPage runs before the next page is waited for
    void read(HistoryClient history, int expected, Predicate<JsonNode> reader, Runnable afterPage) {
        ApiPath path =
                HistoryClient.GROUP
                        .child("changes")
                        .with("fieldSelector", String.join(",", terms))
                        .with(
                                "limit",
                                Integer.toString(
                                        expected > 0 ? Math.min(expected, PAGE_SIZE) : PAGE_SIZE));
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

    /// Whether a change has only status and bookkeeping.
    ///
    /// The differences of the status come last, so others can't hide among the omitted ones. A
    /// change that can't be read is not passed over, because it may be the one that is meant.
    static boolean isRoutine(JsonNode change) {
        JsonNode object = change.path("object");
        var kind = new GroupKind(object.path("group").asText(""), object.path("kind").asText(""));
        // It adds a taint after each cordon.
        boolean ofNodeController =
                NODE_CONTROLLERS.contains(change.path("author").path("user").asText());
        return change.path("type").asText().equals("Modified")
                && !change.hasNonNull("unreadable")
                && change.path("differences")
                        .valueStream()
                        .map(each -> each.path("path").asText())
                        .allMatch(path ->
                                Bookkeeping.isRoutine(kind, path)
                                        || (ofNodeController && path.equals("spec.taints")));
    }

    private static String term(String field, String value) {
        return field + "=" + value.replaceAll("[\\\\,=]", "\\\\$0");
    }
}
