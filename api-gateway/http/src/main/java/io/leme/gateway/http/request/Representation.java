package io.leme.gateway.http.request;

/// The representation of objects that a client asks for.
public sealed interface Representation {
    /// Complete objects.
    record Plain() implements Representation {}

    /// A table for display, as printed by `kubectl get`.
    ///
    /// @param version `v1`, or `v1beta1` for clients from before 2019; both have the same structure
    record Table(String version) implements Representation {}

    /// The metadata of an object or of the items of a list, without the other fields.
    ///
    /// @param version `v1` or `v1beta1`
    record Metadata(String version) implements Representation {}
}
