/// Code that needs package-private classes of gRPC's Netty transport.
package io.grpc.netty;
