package io.leme.gateway.authz;

/// The decision of an authorizer.
public sealed interface Decision {
    /// Why the authorizer decided so; may be empty.
    String reason();

    /// The action is allowed.
    ///
    /// @param reason for reviews and the audit log
    record Allowed(String reason) implements Decision {}

    /// No rule of this authorizer allows the action; another authorizer may.
    ///
    /// @param reason appended to the error message for the caller; may be empty
    record NoOpinion(String reason) implements Decision {}

    /// The action is refused, and no further authorizer is asked.
    record Denied(String reason) implements Decision {}

    /// The authorizer could not decide.
    ///
    /// @param reason the error
    /// @param denies whether no further authorizer is asked
    record Failed(String reason, boolean denies) implements Decision {}
}
