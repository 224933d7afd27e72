package io.leme.machinery.codec.schema;

import java.util.Optional;

/// One field of a structure.
///
/// @param name JSON name
/// @param type of its value
/// @param merge strategy of strategic merge patches
/// @param ownership granularity of server-side apply
/// @param absentText default value in the key of a list element that lacks the field; empty for
///   none
/// @param keepsZero whether a zero or empty value differs from an absent one
public record FieldSchema(
        String name,
        FieldType type,
        MergeRule merge,
        OwnershipGranularity ownership,
        String absentText,
        boolean keepsZero) {
    /// The strategy by which a strategic merge patch merges a list or map.
    ///
    /// @param merge whether elements are merged rather than the list replaced
    /// @param key field that identifies elements; empty for lists of scalars
    public record MergeRule(boolean merge, Optional<String> key) {
        public static final MergeRule REPLACE = new MergeRule(false, Optional.empty());
    }
}
