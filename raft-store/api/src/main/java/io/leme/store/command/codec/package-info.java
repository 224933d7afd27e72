/// The bytes of commands in the Raft log. The encoding is frozen: a new version is added beside the
/// old one.
@NullMarked
package io.leme.store.command.codec;

import org.jspecify.annotations.NullMarked;
