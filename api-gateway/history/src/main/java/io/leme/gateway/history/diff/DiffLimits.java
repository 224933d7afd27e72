package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersionKind;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Limits on the number and size of the differences shown for one object.
public enum DiffLimits {
    /// For each item of a list.
    SHORT(20, 200),
    /// For a single object.
    LONG(200, 4096);

    private static final int MAX_PATH_CHARS = 512;
    private static final int CONTEXT_CHARS = 40;

    private final int maxDifferences;
    private final int maxValueChars;

    DiffLimits(int maxDifferences, int maxValueChars) {
        this.maxDifferences = maxDifferences;
        this.maxValueChars = maxValueChars;
    }

    /// Masks the values of a Secret first, so that not even a cut tells anything about them.
    Differences apply(GroupVersionKind kind, List<DifferingField> all) {
        List<DifferingField> shown =
                all.stream()
                        .limit(maxDifferences)
                        .map(each -> shortened(SecretValues.masked(kind, each)))
                        .toList();
        return new Differences(shown, all.size() - shown.size());
    }

    /// Long values are cut to the part where they begin to differ.
    private DifferingField shortened(DifferingField whole) {
        String before = text(whole.before());
        String after = text(whole.after());
        int common = 0;
        while (common < Math.min(before.length(), after.length())
                && before.charAt(common) == after.charAt(common)) {
            common++;
        }
        boolean fits = Math.max(before.length(), after.length()) <= maxValueChars;
        int start = fits || common < maxValueChars / 2 ? 0 : common - CONTEXT_CHARS;
        return new DifferingField(
                cut(whole.path(), 0, MAX_PATH_CHARS),
                shortened(whole.before(), before, start),
                shortened(whole.after(), after, start));
    }

    private JsonNode shortened(JsonNode value, String text, int start) {
        return start == 0 && text.length() <= maxValueChars
                ? value
                : TextNode.valueOf(cut(text, start, maxValueChars));
    }

    private static String text(JsonNode value) {
        return value.isContainerNode()
                ? new String(JsonText.compact(value), StandardCharsets.UTF_8)
                : value.asText();
    }

    private static String cut(String text, int start, int maxChars) {
        int from = boundary(text, start);
        int to = boundary(text, Math.min(text.length(), start + maxChars));
        return (from > 0 ? "…" : "") + text.substring(from, to) + (to < text.length() ? "…" : "");
    }

    /// No cut goes through a surrogate pair.
    private static int boundary(String text, int index) {
        return index > 0 && index < text.length() && Character.isLowSurrogate(text.charAt(index))
                ? index - 1
                : index;
    }

    /// Masks the values of a Secret, with the texts of `kubectl diff`.
    private static final class SecretValues {
        private SecretValues() {}

        static DifferingField masked(GroupVersionKind kind, DifferingField difference) {
            if (!kind.group().isEmpty() || !kind.kind().equals("Secret") || !isSecret(difference)) {
                return difference;
            }
            JsonNode before = difference.before();
            JsonNode after = difference.after();
            boolean both = !before.isMissingNode() && !after.isMissingNode();
            return new DifferingField(
                    difference.path(),
                    before.isMissingNode()
                            ? before
                            : TextNode.valueOf(both ? "*** (before)" : "***"),
                    after.isMissingNode() ? after : TextNode.valueOf(both ? "*** (after)" : "***"));
        }

        /// Only what is known to be harmless is shown. That excludes all annotations, because
        /// kubectl is not the only tool that keeps a copy of the object in one.
        private static boolean isSecret(DifferingField difference) {
            String path = difference.path();
            boolean isMetadata =
                    path.startsWith("metadata.")
                            && !FieldPaths.isWithin(path, FieldPaths.ANNOTATIONS);
            return !isMetadata && !path.equals("type") && !path.equals("immutable");
        }
    }
}
