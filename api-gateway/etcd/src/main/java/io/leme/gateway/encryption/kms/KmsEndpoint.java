package io.leme.gateway.encryption.kms;

import java.time.Duration;

/// A plugin, as the configuration names it.
///
/// @param name is part of the prefix of its values
/// @param socket path of its Unix socket, or `@NAME` for an abstract socket of Linux
/// @param timeout of one call
public record KmsEndpoint(String name, String socket, Duration timeout) {}
