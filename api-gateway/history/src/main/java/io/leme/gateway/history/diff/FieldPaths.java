package io.leme.gateway.history.diff;

/// Writes and compares the paths of fields.
final class FieldPaths {
    static final String ANNOTATIONS = "metadata.annotations";
    static final String FINALIZERS = "metadata.finalizers";
    static final String LAST_APPLIED =
            field(ANNOTATIONS, "kubectl.kubernetes.io/last-applied-configuration");

    private FieldPaths() {}

    /// A name that is more than a word, such as `app.kubernetes.io/name`, is put in brackets.
    static String field(String parent, String name) {
        if (name.isEmpty() || !name.chars().allMatch(FieldPaths::isWordCharacter)) {
            return element(parent, name);
        }
        return parent.isEmpty() ? name : parent + "." + name;
    }

    static String element(String parent, String key) {
        return parent + "[" + key + "]";
    }

    /// Whether a path names a field or a part of it.
    static boolean isWithin(String path, String field) {
        return path.startsWith(field)
                && (path.length() == field.length()
                        || path.charAt(field.length()) == '.'
                        || path.charAt(field.length()) == '[');
    }

    private static boolean isWordCharacter(int character) {
        return Character.isLetterOrDigit(character) || character == '_' || character == '-';
    }
}
