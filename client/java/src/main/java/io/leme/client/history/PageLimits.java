package io.leme.client.history;

/// Limits of a page of changes. 0, or more than the store allows, is the store's limit.
///
/// @param count changes in the page
/// @param bytes their keys and values; the change that reaches this limit is the last
/// @param scanned changes that the store looks at, whether of the requested keys or not
public record PageLimits(long count, long bytes, long scanned) {
    /// The store's limits.
    public static final PageLimits STANDARD = new PageLimits(0, 0, 0);
}
