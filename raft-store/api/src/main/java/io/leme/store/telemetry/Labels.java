package io.leme.store.telemetry;

/// The labels of one series, in Prometheus' text format.
///
/// @param text empty, or pairs `name="value"`, separated by commas
public record Labels(String text) {
    public static final Labels NONE = new Labels("");

    public static Labels of(String name, String value) {
        return NONE.and(name, value);
    }

    /// Returns these labels and another one.
    public Labels and(String name, String value) {
        String quoted = value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        String more = name + "=\"" + quoted + "\"";
        return new Labels(text.isEmpty() ? more : text + "," + more);
    }

    StringBuilder appendTo(StringBuilder page) {
        return text.isEmpty() ? page : page.append('{').append(text).append('}');
    }

    @Override
    public String toString() {
        return appendTo(new StringBuilder()).toString();
    }
}
