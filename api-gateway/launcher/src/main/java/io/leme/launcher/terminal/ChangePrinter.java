package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.common.cli.Printable;
import io.leme.launcher.terminal.api.ResourceType;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Style;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.codec.JsonText;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints changes and differences of objects or keys in readable form.
final class ChangePrinter {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    /// The names of these users say all, and are long enough.
    private static final String CONTROLLERS = "system:serviceaccount:kube-system:";

    private static final String INDENT = "    ";
    private static final int MAX_SHORT_DIFFERENCES = 6;
    private static final int MAX_SHORT_VALUE_CHARS = 80;

    private final Output out;
    private final Clock clock;
    private final boolean withNamespaces;

    ChangePrinter(Terminal terminal, boolean withNamespaces) {
        this.out = terminal.out();
        this.clock = terminal.clock();
        this.withNamespaces = withNamespaces;
    }

    /// When, which change, what, and who.
    ///
    /// @param wide whether all of the author is shown, with the ID of the request in the audit log
    void heading(JsonNode change, boolean wide) {
        JsonNode author = change.path("author");
        String auditId = wide ? author.path("auditID").asText("") : "";
        out.line(
                Stream.of(
                                time(change),
                                out.styled(
                                        Style.YELLOW,
                                        change.path("metadata").path("name").asText()),
                                subject(change),
                                Printable.of(author(author, wide)),
                                auditId.isEmpty()
                                        ? ""
                                        : out.styled(Style.DIM, "audit ID " + auditId))
                        .filter(each -> !each.isEmpty())
                        .collect(Collectors.joining("  ")));
    }

    /// Such as `Modified deployment.apps/web`.
    String subject(JsonNode change) {
        JsonNode object = change.path("object");
        String namespace = object.path("namespace").asText("");
        String type = change.path("type").asText();
        String padded = type + " ".repeat(Math.max(0, "Modified".length() - type.length()));
        return switch (type) {
                    case "Added" -> out.styled(Style.GREEN, padded);
                    case "Deleted" -> out.styled(Style.RED, padded);
                    default -> Printable.of(padded);
                }
                + "  "
                + out.styled(
                        Style.BOLD, change.has("key") ? change.path("key").asText() : name(object))
                + (withNamespaces && !namespace.isEmpty() ? " -n " + Printable.of(namespace) : "");
    }

    static String name(JsonNode object) {
        return ResourceType.qualifiedName(
                object.path("group").asText(""),
                object.path("kind").asText(object.path("resource").asText()),
                object.path("name").asText());
    }

    /// All `differences` of a change, a comparison's item or an undo.
    void differences(JsonNode owner) {
        owner.path("differences").forEach(each -> difference(each, Integer.MAX_VALUE));
        remainder(owner, 0);
    }

    /// The first differences with short values, and those of the status in one line.
    void shortDifferences(JsonNode change) {
        Set<String> status = new LinkedHashSet<>();
        int others = 0;
        for (JsonNode each : change.path("differences")) {
            String path = each.path("path").asText();
            if (path.startsWith("status.")) {
                status.add(statusSummary(path.substring("status.".length()), each));
            } else if (others++ < MAX_SHORT_DIFFERENCES) {
                difference(each, MAX_SHORT_VALUE_CHARS);
            }
        }
        if (!status.isEmpty()) {
            out.line(INDENT + out.styled(Style.DIM, "status: " + String.join(", ", status)));
        }
        remainder(change, Math.max(0, others - MAX_SHORT_DIFFERENCES));
    }

    void difference(JsonNode difference, int maxValueChars) {
        String path = Printable.of(difference.path("path").asText());
        out.line(
                INDENT
                        + path
                        + ": "
                        + out.styled(Style.RED, value(difference.path("before"), maxValueChars))
                        + " -> "
                        + out.styled(Style.GREEN, value(difference.path("after"), maxValueChars)));
    }

    private void remainder(JsonNode owner, int leftOut) {
        int more = leftOut + owner.path("omitted").asInt();
        if (more > 0) {
            out.line(INDENT + out.styled(Style.DIM, "... and " + more + " more"));
        }
        if (owner.hasNonNull("unreadable")) {
            out.line(
                    INDENT
                            + out.styled(
                                    Style.RED, "unreadable: " + owner.path("unreadable").asText()));
        }
    }

    /// A plain field with its new value, and any other by its name.
    private static String statusSummary(String path, JsonNode difference) {
        String field = path.split("[.\\[]", 2)[0];
        JsonNode after = difference.path("after");
        return field.equals(path)
                        && !after.isContainerNode()
                        && !difference.path("before").isContainerNode()
                ? field + "=" + value(after, MAX_SHORT_VALUE_CHARS)
                : field;
    }

    /// The beginning of a text, for the cell of a table.
    static String shortValue(String text) {
        return value(TextNode.valueOf(text), MAX_SHORT_VALUE_CHARS);
    }

    /// A text is quoted only where it would else be hard to see.
    private static String value(JsonNode value, int maxChars) {
        if (value.isMissingNode()) {
            return "<none>";
        }
        String text =
                value.isContainerNode()
                        ? new String(JsonText.compact(value), StandardCharsets.UTF_8)
                        : value.asText();
        if (text.codePointCount(0, text.length()) > maxChars) {
            text = text.substring(0, text.offsetByCodePoints(0, maxChars)) + "…";
        }
        return text.isEmpty() || !text.strip().equals(text) || text.equals("<none>")
                ? '"' + text + '"'
                : text;
    }

    /// With the date unless that is today.
    private String time(JsonNode change) {
        if (!change.hasNonNull("time")) {
            return "--:--:--";
        }
        var time =
                LocalDateTime.ofInstant(
                        Instant.parse(change.path("time").asText()), clock.getZone());
        return (time.toLocalDate().equals(LocalDate.now(clock)) ? "" : time.toLocalDate() + " ")
                + TIME.format(time);
    }

    /// Such as `by alice (kubectl patch)`; empty if nothing is known.
    private static String author(JsonNode author, boolean wide) {
        String storeUser = author.path("storeUser").asText("");
        String user =
                author.path("user").asText(storeUser.isEmpty() ? "" : "store user " + storeUser);
        String impersonator = author.path("impersonator").asText("");
        String how =
                (author.path("client").asText("").split("[/ ]", 2)[0]
                                + " "
                                + author.path("verb").asText(""))
                        .strip();
        return ((user.isEmpty()
                                ? ""
                                : "by "
                                        + (impersonator.isEmpty() ? "" : impersonator + " as ")
                                        + user)
                        + (how.isEmpty() || (!wide && user.startsWith(CONTROLLERS))
                                ? ""
                                : " (" + how + ")"))
                .strip();
    }
}
