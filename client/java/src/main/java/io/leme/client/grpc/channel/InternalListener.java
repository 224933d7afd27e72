package io.leme.client.grpc.channel;

/// Marks a listener of the client itself. It is never called on the caller's executor, whose
/// threads may all be waiting for it.
public interface InternalListener {}
