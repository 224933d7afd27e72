package io.leme.gateway.storage;

/// The parameters of a list.
///
/// @param selection objects to return
/// @param version required freshness; ignored with a continue token
/// @param limit maximum number of objects in a page; 0 for all
/// @param continueToken position after the previous page; empty for the first page
public record ListQuery(
        SelectionPredicate selection, ReadVersion version, long limit, String continueToken) {
    /// All objects of a selection in their most recent state.
    public static ListQuery mostRecent(SelectionPredicate selection) {
        return new ListQuery(selection, new ReadVersion.MostRecent(), 0, "");
    }
}
