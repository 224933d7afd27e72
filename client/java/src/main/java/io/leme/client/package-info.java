/// Java client for Leme and any other etcd v3 server.
///
/// A program starts with [LemeClient][io.leme.client.LemeClient]: it builds one with the endpoints
/// of the cluster, shares it between all threads, and closes it at the end. The client has these
/// services, each with a package of its own:
///
/// | package | content |
/// |---|---|
/// | [io.leme.client.kv] | reads and changes keys, one by one, by range, in transactions |
/// | [io.leme.client.watch] | receives changes of keys, across broken connections |
/// | [io.leme.client.lease] | leases, which delete their keys when they expire |
/// | [io.leme.client.maintenance] | the members of the cluster and their status |
/// | [io.leme.client.history] | when keys were changed, and by whom (Leme only) |
/// | [io.leme.client.top] | the prefixes and clients with the most load (Leme only) |
///
/// Failures are in [io.leme.client.error], settings in [io.leme.client.config]. None of these
/// packages shows a type of gRPC or protobuf. The implementation is in `io.leme.client.grpc` and
/// the packages below it, which are internal.
///
/// ```java
/// try (LemeClient client = LemeClient.builder().endpoints("http://127.0.0.1:2379").build()) {
///     ByteSequence key = ByteSequence.utf8("greeting");
///     client.kv().put(key, ByteSequence.utf8("hello"));
///     client.kv().get(key).first().ifPresent(found -> System.out.println(found.value().toUtf8()));
/// }
/// ```
@NullMarked
package io.leme.client;

import org.jspecify.annotations.NullMarked;
