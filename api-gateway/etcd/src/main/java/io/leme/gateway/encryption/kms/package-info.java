/// Envelope encryption by a plugin of the KMS v2 protocol, which is gRPC on a Unix socket.
///
/// The gateway makes a random *seed*, and lets the plugin encrypt it with a key that never leaves
/// the key service. Each value has a key of its own, derived from the seed, and carries the
/// encrypted seed with it. So the plugin is called once for each seed, and not for each value.
@NullMarked
package io.leme.gateway.encryption.kms;

import org.jspecify.annotations.NullMarked;
