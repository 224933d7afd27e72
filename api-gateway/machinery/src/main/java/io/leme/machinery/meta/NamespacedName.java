package io.leme.machinery.meta;

/// Identifies an object within its resource type.
///
/// @param namespace empty for cluster-scoped types
/// @param name never empty
public record NamespacedName(String namespace, String name) implements Comparable<NamespacedName> {
    public NamespacedName {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("an object needs a name");
        }
    }

    public static NamespacedName of(ObjectMeta meta) {
        return new NamespacedName(meta.namespace(), meta.name());
    }

    /// Orders names like lists, by the stored key `namespace/name`.
    @Override
    public int compareTo(NamespacedName other) {
        return comparePaths(path(), other.path());
    }

    /// Compares by code points, which is the order of the store's keys in UTF-8. The order of
    /// strings differs beyond U+FFFF, and the names of roles may have any character.
    public static int comparePaths(String one, String other) {
        int common = Math.min(one.length(), other.length());
        for (int i = 0; i < common; i++) {
            if (one.charAt(i) != other.charAt(i)) {
                return one.codePointAt(i) - other.codePointAt(i);
            }
        }
        return one.length() - other.length();
    }

    /// A hash of the name up to its last hyphen, which the pods of one owner have in common.
    public int stemHash() {
        return name.substring(0, name.lastIndexOf('-') + 1).hashCode();
    }

    /// The last part of the stored key: `namespace/name`, or `name` alone.
    public String path() {
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }

    @Override
    public String toString() {
        return path();
    }
}
