package io.leme.gateway.admission.podsecurity;

import java.util.Collection;
import java.util.List;

/// Lists of names in messages.
final class Wording {
    private Wording() {}

    /// For example `container "a"` or `containers "a", "b"`.
    static String containers(List<String> names) {
        return counted("container", names) + " " + quoted(names);
    }

    /// The noun, with an `s` unless there is exactly one.
    static String counted(String noun, Collection<String> things) {
        return things.size() == 1 ? noun : noun + "s";
    }

    /// Quotes without escapes, as Kubernetes does in these messages.
    static String quoted(Collection<String> values) {
        return "\"" + String.join("\", \"", values) + "\"";
    }
}
