package io.leme.machinery.meta.option;

/// The meaning of `resourceVersion` in a list.
public enum ResourceVersionMatch {
    /// Not specified: the legacy rules of Kubernetes apply.
    UNSET,
    /// Exactly that version.
    EXACT,
    /// The given version or a later one.
    NOT_OLDER_THAN
}
