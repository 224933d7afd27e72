package io.leme.gateway.cel.cost;

import dev.cel.common.types.CelType;
import io.leme.gateway.cel.schema.RuleSchema;
import io.leme.gateway.cel.schema.SizeEstimate;
import org.jspecify.annotations.Nullable;

/// The estimate for a node of an expression (cel-go's `AstNode`).
///
/// @param cost maximum cost of the evaluation
/// @param type of the value
/// @param size of the value; null if unknown
/// @param entries sizes of the elements of the value; null if unknown
/// @param schema that describes the value; null if the expression computes it
record ExpressionEstimate(
        long cost,
        CelType type,
        @Nullable SizeEstimate size,
        @Nullable Entries entries,
        @Nullable RuleSchema schema) {
    /// Sizes of the keys and values of a list or map.
    record Entries(SizeEstimate keys, SizeEstimate values) {
        static @Nullable Entries either(@Nullable Entries first, @Nullable Entries second) {
            return first == null || second == null
                    ? null
                    : new Entries(first.keys.union(second.keys), first.values.union(second.values));
        }
    }

    SizeEstimate sizeOrUnknown() {
        return size == null ? SizeEstimate.UNKNOWN : size;
    }

    /// The same value read from a variable, which costs nothing.
    ExpressionEstimate free() {
        return new ExpressionEstimate(0, type, size, entries, schema);
    }
}
