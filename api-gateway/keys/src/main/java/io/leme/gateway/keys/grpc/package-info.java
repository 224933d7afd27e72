/// etcd's gRPC API for the keys of a namespace. A call is an HTTP request like any other, so it
/// passes the same filters; this package frames its messages and turns refusals into etcd's errors.
@NullMarked
package io.leme.gateway.keys.grpc;

import org.jspecify.annotations.NullMarked;
