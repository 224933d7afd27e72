package io.leme.gateway.storage;

/// How a list or a watch handles a value that can't be read.
public enum OnUnreadable {
    /// A list that may hold the object fails, because its client would take the object for deleted.
    /// A watch has no event until the object is readable again or deleted.
    FAIL,

    /// The object counts as absent. For the gateway's own copies, which must go on without it.
    SKIP,

    /// A placeholder stands for the object. For the cache and for informers.
    REPORT
}
