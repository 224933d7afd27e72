/// Code that needs package-private classes of gRPC's Netty transport. Called by
/// `io.leme.store.rpc.http2` only.
package io.grpc.netty;
