package io.leme.gateway.storage.format;

/// The encoding in which objects are written, as `--storage-media-type` names it. Both are read.
public enum StorageEncoding {
    JSON,
    /// For built-in kinds only. Custom resources have no protobuf form, and are always JSON.
    PROTOBUF
}
