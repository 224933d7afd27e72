package io.leme.machinery.meta.status;

import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.GroupResource;
import java.util.ArrayList;
import java.util.List;

/// Creates the errors of the API, with the exact wording that clients and scripts match on.
public final class ApiErrors {
    private static final String MODIFIED =
            "the object has been modified; please apply your changes to the latest version and "
                    + "try again";

    private static final String NO_UNIQUE_NAME =
            "the server was not able to generate a unique name for the object";

    private ApiErrors() {}

    public static ApiException of(StatusReason reason, String message) {
        return of(reason, message, StatusDetails.NONE);
    }

    private static ApiException of(StatusReason reason, String message, StatusDetails details) {
        return new ApiException(ApiStatus.failure(reason, message, details));
    }

    public static ApiException badRequest(String message) {
        return of(StatusReason.BAD_REQUEST, message);
    }

    /// @param problems why the name can't be a segment of a path
    public static ApiException invalidName(String name, List<String> problems) {
        return badRequest(
                "Name parameter invalid: %s: %s"
                        .formatted(GoText.quoted(name), String.join(";", problems)));
    }

    public static ApiException unauthorized() {
        return of(StatusReason.UNAUTHORIZED, "Unauthorized");
    }

    public static ApiException notFound(GroupResource resource, String name) {
        return of(
                StatusReason.NOT_FOUND,
                resource + " \"" + name + "\" not found",
                StatusDetails.of(resource, name));
    }

    public static ApiException alreadyExists(GroupResource resource, String name) {
        return of(
                StatusReason.ALREADY_EXISTS,
                resource + " \"" + name + "\" already exists",
                StatusDetails.of(resource, name));
    }

    /// The name belongs to an object that is being deleted.
    public static ApiException alreadyExistsTerminating(GroupResource resource, String name) {
        return of(
                StatusReason.ALREADY_EXISTS,
                "object is being deleted: " + resource + " \"" + name + "\" already exists",
                StatusDetails.of(resource, name));
    }

    /// No unused name was found for a `generateName`.
    public static ApiException nameNotGenerated(GroupResource resource, String name) {
        return of(
                StatusReason.ALREADY_EXISTS,
                resource + " \"" + name + "\" already exists, " + NO_UNIQUE_NAME,
                StatusDetails.of(resource, name).withRetryAfter(1));
    }

    /// The resourceVersion of the write is not the current one.
    public static ApiException modified(GroupResource resource, String name) {
        return conflict(resource, name, MODIFIED);
    }

    public static ApiException conflict(GroupResource resource, String name, String why) {
        return of(
                StatusReason.CONFLICT,
                "Operation cannot be fulfilled on %s \"%s\": %s".formatted(resource, name, why),
                StatusDetails.of(resource, name));
    }

    /// A server-side apply would change fields of other managers.
    public static ApiException applyConflict(String message, List<StatusCause> causes) {
        return of(StatusReason.CONFLICT, message, StatusDetails.NONE.withCauses(causes));
    }

    public static ApiException forbidden(GroupResource resource, String name, String why) {
        return forbidden(resource, name, why, List.of());
    }

    public static ApiException forbidden(
            GroupResource resource, String name, String why, List<StatusCause> causes) {
        String subject = name.isEmpty() ? resource.toString() : resource + " \"" + name + "\"";
        return of(
                StatusReason.FORBIDDEN,
                subject + " is forbidden: " + why,
                StatusDetails.of(resource, name).withCauses(causes));
    }

    /// The object is invalid for its kind; `errors` is not empty.
    public static ApiException invalid(GroupKind kind, String name, List<FieldError> errors) {
        StatusDetails details =
                new StatusDetails(
                        name,
                        kind.group(),
                        kind.kind(),
                        "",
                        errors.stream().map(FieldError::toCause).toList(),
                        0);
        return of(
                StatusReason.INVALID,
                kind + " \"" + details.name() + "\" is invalid: " + text(errors),
                details);
    }

    private static String text(List<FieldError> errors) {
        List<StatusCause> shown =
                ErrorLimits.causes(errors.stream().map(FieldError::toCause).toList());
        List<String> texts =
                new ArrayList<>(
                        shown.stream()
                                .map(each -> each.field() + ": " + each.message())
                                .distinct()
                                .toList());
        if (shown.size() < errors.size()) {
            String estimate = errors.contains(FieldErrors.STOPPED) ? "at least " : "";
            texts.add("and " + estimate + (errors.size() - shown.size()) + " more");
        }
        return texts.size() == 1 ? texts.getFirst() : "[" + String.join(", ", texts) + "]";
    }

    /// Options of a request that contradict each other, for example `ListOptions`.
    public static ApiException invalidOptions(String optionsKind, List<FieldError> errors) {
        return invalid(new GroupKind("meta.k8s.io", optionsKind), "", errors);
    }

    /// A well-formed patch can't be applied to the object.
    public static ApiException notApplicable() {
        return of(
                StatusReason.INVALID,
                "the server rejected our request due to an error in our request");
    }

    /// A patch was applied, but the result is no object of the kind.
    ///
    /// @param shown the patched object, or the patch
    public static ApiException invalidPatch(String shown, String why) {
        return invalid(new GroupKind("", ""), "", List.of(FieldError.invalid("patch", shown, why)));
    }

    public static ApiException methodNotSupported(GroupResource resource, String action) {
        return of(
                StatusReason.METHOD_NOT_ALLOWED,
                action + " is not supported on resources of kind \"" + resource + "\"",
                StatusDetails.of(resource, ""));
    }

    public static ApiException unsupportedMediaType(List<String> accepted) {
        return of(
                StatusReason.UNSUPPORTED_MEDIA_TYPE,
                "the body of the request was in an unknown format - accepted media types include: "
                        + String.join(", ", accepted));
    }

    public static ApiException notAcceptable(List<String> accepted) {
        return of(
                StatusReason.NOT_ACCEPTABLE,
                "only the following media types are accepted: " + String.join(", ", accepted));
    }

    public static ApiException tooLarge(String message) {
        return of(StatusReason.REQUEST_ENTITY_TOO_LARGE, message);
    }

    public static ApiException expired(String message) {
        return of(StatusReason.EXPIRED, message);
    }

    /// A watch or an exact list needs history that has been compacted.
    public static ApiException tooOldResourceVersion(long asked, long oldest) {
        return expired("too old resource version: " + asked + " (" + oldest + ")");
    }

    /// A revision that the store has not reached. Clients recognize this error by its cause or by
    /// its text.
    public static ApiException tooLargeResourceVersion(long asked, long current) {
        StatusCause cause =
                new StatusCause("ResourceVersionTooLarge", "Too large resource version", "");
        return of(
                StatusReason.TIMEOUT,
                "Timeout: Too large resource version: " + asked + ", current: " + current,
                StatusDetails.NONE.withCauses(List.of(cause)).withRetryAfter(1));
    }

    public static ApiException internal(String message) {
        return of(
                StatusReason.INTERNAL_ERROR,
                "Internal error occurred: " + message,
                StatusDetails.NONE.withCauses(List.of(new StatusCause("", message, ""))));
    }

    /// An error for which kube-apiserver has no reason: a plain error with code 500.
    public static ApiException unknown(String message) {
        return new ApiException(
                new ApiStatus(
                        false,
                        StatusReason.INTERNAL_ERROR.code(),
                        "",
                        message,
                        StatusDetails.NONE,
                        ""));
    }

    /// Validation errors that kube-apiserver answers with 500, not 422. `errors` is not empty.
    public static ApiException unknown(List<FieldError> errors) {
        return unknown(text(errors));
    }

    /// The store can't be reached and nothing was changed, so a retry is safe.
    public static ApiException serverTimeout(GroupResource resource, String operation) {
        return of(
                StatusReason.SERVER_TIMEOUT,
                """
                The %s operation against %s could not be completed at this time, please \
                try again.\
                """
                        .formatted(operation, resource),
                new StatusDetails(
                        operation, resource.group(), resource.resource(), "", List.of(), 2));
    }

    /// The request timed out; a write may or may not have happened.
    public static ApiException timeout(String why) {
        return of(StatusReason.TIMEOUT, "Timeout: " + why);
    }

    public static ApiException tooManyRequests(String message, int retryAfterSeconds) {
        return of(
                StatusReason.TOO_MANY_REQUESTS,
                message,
                StatusDetails.NONE.withRetryAfter(retryAfterSeconds));
    }

    public static ApiException serviceUnavailable(String message) {
        return of(StatusReason.SERVICE_UNAVAILABLE, message);
    }

    /// A 503 with a `Retry-After` of one second, after which client-go repeats even a write.
    public static ApiException retryLater(String message) {
        return of(StatusReason.SERVICE_UNAVAILABLE, message, StatusDetails.NONE.withRetryAfter(1));
    }
}
