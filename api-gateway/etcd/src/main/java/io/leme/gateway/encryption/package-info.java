/// Encryption at rest, with the configuration and the stored bytes of kube-apiserver.
///
/// A *provider* reads and writes the values that begin with its prefix. A resource has a list of
/// providers: the first one writes, and all read. A value that another than the first has read is
/// *stale*, and is written again by the next update.
///
/// Invariants: a configuration takes effect as a whole or not at all. No key and no plain value is
/// part of a log line or an error.
@NullMarked
package io.leme.gateway.encryption;

import org.jspecify.annotations.NullMarked;
