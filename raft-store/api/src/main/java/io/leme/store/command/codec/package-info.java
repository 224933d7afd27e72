/// The bytes of commands in the Raft log. The encoding is frozen: a new version is added beside the
/// old one.
///
/// Used by `consensus`, which encodes envelopes, and by `apply`, which decodes them.
@NullMarked
package io.leme.store.command.codec;

import org.jspecify.annotations.NullMarked;
