package io.leme.gateway.http.openapi;

import java.util.List;
import java.util.stream.Stream;

/// The action of an operation on a resource; its name is the value of `x-kubernetes-action`.
enum ResourceAction {
    GET("get", "read", "Reads %s."),
    LIST("list", "list", "Lists or watches %s objects."),
    POST("create", "create", "Creates %s."),
    PUT("update", "replace", "Replaces %s."),
    PATCH("patch", "patch", "Changes parts of %s."),
    DELETE("delete", "delete", "Deletes %s."),
    DELETECOLLECTION("deletecollection", "delete", "Deletes the selected %s objects."),
    WATCH("watch", "watch", "Watches %s. Deprecated: list with the parameter watch."),
    WATCHLIST("watch", "watch", "Watches %s objects. Deprecated: list with the parameter watch.");

    private static final String WRITING = "dryRun fieldManager fieldValidation";
    private static final String DELETING =
            "dryRun gracePeriodSeconds ignoreStoreReadErrorWithClusterBreakingPotential"
                    + " orphanDependents propagationPolicy";
    private static final String SELECTING =
            "continue fieldSelector labelSelector limit resourceVersion resourceVersionMatch"
                    + " sendInitialEvents shardSelector timeoutSeconds";
    private static final String LISTING = SELECTING + " allowWatchBookmarks watch";

    private final String verb;
    private final String idPrefix;
    private final String description;

    ResourceAction(String verb, String idPrefix, String description) {
        this.verb = verb;
        this.idPrefix = idPrefix;
        this.description = description;
    }

    /// As in discovery.
    String verb() {
        return verb;
    }

    String idPrefix() {
        return idPrefix;
    }

    /// @param subresource empty for the objects themselves
    String description(String kind, String subresource) {
        String one =
                (subresource.isEmpty() ? "" : "the subresource " + subresource + " of ")
                        + "one "
                        + kind;
        return description.formatted(
                this == LIST || this == WATCHLIST || this == DELETECOLLECTION ? kind : one);
    }

    String method() {
        return switch (this) {
            case GET, LIST, WATCH, WATCHLIST -> "get";
            case POST -> "post";
            case PUT -> "put";
            case PATCH -> "patch";
            case DELETE, DELETECOLLECTION -> "delete";
        };
    }

    boolean streams() {
        return this == LIST || this == WATCH || this == WATCHLIST;
    }

    /// The query parameters, sorted. Kubernetes publishes others for custom kinds, and the
    /// signatures of generated clients follow from them.
    List<String> parameters(boolean custom) {
        String names =
                switch (this) {
                    case GET -> custom ? "resourceVersion" : "";
                    case LIST, WATCH, WATCHLIST -> LISTING;
                    case POST, PUT -> WRITING;
                    case PATCH -> WRITING + " force";
                    case DELETE -> DELETING;
                    case DELETECOLLECTION -> custom ? LISTING : SELECTING + " " + DELETING;
                };
        return names.isEmpty() ? List.of() : Stream.of(names.split(" ")).sorted().toList();
    }

    /// The status codes of success that Kubernetes publishes.
    List<String> codes(boolean custom) {
        return switch (this) {
            case GET, LIST, WATCH, WATCHLIST, DELETECOLLECTION -> List.of("200");
            case POST -> List.of("200", "201", "202");
            case PUT -> List.of("200", "201");
            case PATCH -> custom ? List.of("200") : List.of("200", "201");
            case DELETE -> List.of("200", "202");
        };
    }
}
