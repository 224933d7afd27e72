package io.leme.store.command;

import io.leme.store.base.Bytes;

/// A key with its value at one revision (etcd: mvccpb.KeyValue).
///
/// @param version number of puts since the key was created, from 1
/// @param lease the attached lease; 0 for none
public record VersionedKeyValue(
        Bytes key, Bytes value, long createRevision, long modRevision, long version, long lease) {}
