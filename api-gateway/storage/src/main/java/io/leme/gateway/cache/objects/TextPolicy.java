package io.leme.gateway.cache.objects;

import io.leme.machinery.meta.GroupResource;

/// What a cache may do to the texts of a type.
enum TextPolicy {
    /// The gateway holds these objects in parsed form too, which nothing else counts or bounds.
    /// Most of them decide access, and must not wait for the store.
    WHOLE,

    /// No text is kept beyond the life of its object, or has a size that depends on another one.
    UNSHARED,

    SHARED;

    static TextPolicy of(GroupResource resource) {
        return switch (resource.group()) {
            case "rbac.authorization.k8s.io",
                    "admissionregistration.k8s.io",
                    "flowcontrol.apiserver.k8s.io",
                    "apiextensions.k8s.io",
                    "apiregistration.k8s.io" ->
                    WHOLE;
            case "" -> resource.resource().equals("secrets") ? UNSHARED : SHARED;
            default -> SHARED;
        };
    }
}
