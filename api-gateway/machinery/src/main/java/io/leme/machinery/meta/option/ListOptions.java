package io.leme.machinery.meta.option;

import io.leme.machinery.meta.selector.FieldRequirement;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The validated options of list, watch and deletecollection.
///
/// @param labelSelector parsed
/// @param fieldSelector parsed; the registry checks whether the resource supports its fields
/// @param resourceVersion as sent; empty means the most recent one
/// @param match meaning of `resourceVersion`
/// @param limit maximum number of items in a page; 0 for all
/// @param continueToken empty for the first page
/// @param timeoutSeconds requested lifetime of a watch
/// @param allowWatchBookmarks whether a watch may send bookmarks
/// @param sendInitialEvents whether a watch begins with the current state; empty if not specified
public record ListOptions(
        LabelSelector labelSelector,
        FieldSelector fieldSelector,
        String resourceVersion,
        ResourceVersionMatch match,
        long limit,
        String continueToken,
        Optional<Long> timeoutSeconds,
        boolean allowWatchBookmarks,
        Optional<Boolean> sendInitialEvents) {
    /// All objects, most recent, in one page.
    public static final ListOptions ALL = of(LabelSelector.EVERYTHING, "", false);

    /// All objects in one page from the cache, which may be behind the store.
    public static final ListOptions ALL_FROM_MEMORY = of(LabelSelector.EVERYTHING, "0", false);

    /// The changes from now on, for as long as the watch can go on.
    public static final ListOptions CHANGES =
            new ListOptions(
                    LabelSelector.EVERYTHING,
                    FieldSelector.EVERYTHING,
                    "",
                    ResourceVersionMatch.NOT_OLDER_THAN,
                    0,
                    "",
                    Optional.of(Long.MAX_VALUE),
                    false,
                    Optional.of(false));

    private static final String EXACT = "Exact";
    private static final String NOT_OLDER_THAN = "NotOlderThan";

    /// The objects with these labels, in one page or in a watch without a timeout.
    public static ListOptions of(LabelSelector labels, String resourceVersion, boolean bookmarks) {
        return new ListOptions(
                labels,
                FieldSelector.EVERYTHING,
                resourceVersion,
                ResourceVersionMatch.UNSET,
                0,
                "",
                Optional.empty(),
                bookmarks,
                Optional.empty());
    }

    /// Parses the query of a list or deletecollection.
    ///
    /// @throws ApiException BadRequest for unreadable values, Invalid for contradictions
    public static ListOptions forList(QueryParameters query) {
        List<FieldError> errors = new ArrayList<>();
        String match = query.text("resourceVersionMatch");
        if (!match.isEmpty()) {
            checkListMatch(query, match, errors);
        }
        if (query.first("sendInitialEvents").isPresent()) {
            errors.add(
                    FieldError.forbidden(
                            "sendInitialEvents", "sendInitialEvents is forbidden for list"));
        }
        return read(query, errors);
    }

    /// Parses the query of a watch.
    ///
    /// @throws ApiException BadRequest for unreadable values, Invalid for contradictions
    public static ListOptions forWatch(QueryParameters query) {
        List<FieldError> errors = new ArrayList<>();
        String match = query.text("resourceVersionMatch");
        boolean initialEventsSet = query.first("sendInitialEvents").isPresent();
        if (initialEventsSet && !match.equals(NOT_OLDER_THAN)) {
            forbidMatch(
                    "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan",
                    errors);
        }
        if (!match.isEmpty()) {
            checkWatchMatch(query, match, initialEventsSet, errors);
        }
        return read(query, errors);
    }

    /// Parses a query without checking that its options agree.
    ///
    /// @throws ApiException BadRequest for unreadable values
    public static ListOptions decode(QueryParameters query) {
        return read(query, List.of());
    }

    /// The requested version; empty for the most recent state.
    ///
    /// @throws ApiException when the text is not a number
    public Optional<Long> version() {
        return resourceVersion.isEmpty()
                ? Optional.empty()
                : Optional.of(ResourceVersion.parse(resourceVersion));
    }

    private static void checkListMatch(
            QueryParameters query, String match, List<FieldError> errors) {
        String version = query.text("resourceVersion");
        if (version.isEmpty()) {
            forbidMatch(
                    "resourceVersionMatch is forbidden unless resourceVersion is provided", errors);
        }
        if (!query.text("continue").isEmpty()) {
            forbidMatch("resourceVersionMatch is forbidden when continue is provided", errors);
        }
        if (!match.equals(EXACT) && !match.equals(NOT_OLDER_THAN)) {
            errors.add(
                    FieldError.notSupported(
                            "resourceVersionMatch", match, List.of(EXACT, NOT_OLDER_THAN, "")));
        }
        if (match.equals(EXACT) && version.equals("0")) {
            forbidMatch(
                    "resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\"",
                    errors);
        }
    }

    private static void checkWatchMatch(
            QueryParameters query,
            String match,
            boolean initialEventsSet,
            List<FieldError> errors) {
        if (!initialEventsSet) {
            forbidMatch(
                    "resourceVersionMatch is forbidden for watch unless "
                            + "sendInitialEvents is provided",
                    errors);
        }
        if (!match.equals(NOT_OLDER_THAN)) {
            errors.add(
                    FieldError.notSupported(
                            "resourceVersionMatch", match, List.of(NOT_OLDER_THAN)));
        }
        if (!query.text("continue").isEmpty()) {
            forbidMatch("resourceVersionMatch is forbidden when continue is provided", errors);
        }
    }

    private static ListOptions read(QueryParameters query, List<FieldError> errors) {
        ListOptions options =
                new ListOptions(
                        LabelSelector.parse(query.text("labelSelector")),
                        FieldSelector.parse(query.text("fieldSelector")),
                        query.text("resourceVersion"),
                        switch (query.text("resourceVersionMatch")) {
                            case EXACT -> ResourceVersionMatch.EXACT;
                            case NOT_OLDER_THAN -> ResourceVersionMatch.NOT_OLDER_THAN;
                            default -> ResourceVersionMatch.UNSET;
                        },
                        Math.max(0, query.number("limit").orElse(0L)),
                        query.text("continue"),
                        query.number("timeoutSeconds"),
                        query.flag("allowWatchBookmarks").orElse(false),
                        query.flag("sendInitialEvents"));
        if (!errors.isEmpty()) {
            throw ApiErrors.invalidOptions("ListOptions", errors);
        }
        return options;
    }

    private static void forbidMatch(String why, List<FieldError> errors) {
        errors.add(FieldError.forbidden("resourceVersionMatch", why));
    }

    /// These options with a lifetime for the watch, unless they have one.
    public ListOptions orTimeout(Duration timeout) {
        return new ListOptions(
                labelSelector,
                fieldSelector,
                resourceVersion,
                match,
                limit,
                continueToken,
                timeoutSeconds
                        .filter(asked -> asked != 0)
                        .or(() -> Optional.of(timeout.toSeconds())),
                allowWatchBookmarks,
                sendInitialEvents);
    }

    /// These options for the objects with one name.
    public ListOptions named(String name) {
        return new ListOptions(
                labelSelector,
                new FieldSelector(List.of(new FieldRequirement("metadata.name", true, name))),
                resourceVersion,
                match,
                limit,
                continueToken,
                timeoutSeconds,
                allowWatchBookmarks,
                sendInitialEvents);
    }
}
