package io.leme.gateway.storage;

/// The parameters of a list.
///
/// @param selection objects to return
/// @param version required freshness; ignored with a continue token
/// @param limit maximum number of objects in a page; 0 for all
/// @param continueToken position after the previous page; empty for the first page
public record ListQuery(
        SelectionPredicate selection, ReadVersion version, long limit, String continueToken) {
    /// A limit that leaves the size of pages to the store, which keeps them within its memory.
    public static final long ANY_PAGE_SIZE = Integer.MAX_VALUE;

    /// All objects of a selection in their most recent state.
    public static ListQuery mostRecent(SelectionPredicate selection) {
        return new ListQuery(selection, new ReadVersion.MostRecent(), 0, "");
    }

    /// Whether the caller sends all pages as one list, or uses them up at once.
    public boolean takesAnyPage() {
        return limit == 0 || limit == ANY_PAGE_SIZE;
    }

    /// The same list from a continue token on.
    public ListQuery from(String token) {
        return new ListQuery(selection, version, limit, token);
    }

    /// The first key of the page, relative to the namespace of the selection.
    public String start() {
        return continueToken.isEmpty() ? "" : ContinueToken.parse(continueToken).start();
    }

    public ListQuery withSelection(SelectionPredicate other) {
        return new ListQuery(other, version, limit, continueToken);
    }
}
