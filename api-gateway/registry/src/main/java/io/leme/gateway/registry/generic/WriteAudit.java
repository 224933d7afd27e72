package io.leme.gateway.registry.generic;

import io.leme.gateway.registry.Resource;

/// Audits the writes that the gateway's controllers make by calling a resource directly.
@FunctionalInterface
public interface WriteAudit {
    WriteAudit NONE = resource -> resource;

    /// A resource that records each write and passes it on to the given one.
    Resource around(Resource resource);
}
