/// The command tree of `leme`, its parser, and the help and shell completion that are generated
/// from it.
///
/// [io.leme.common.cli.CommandTree] declares every command and flag. The module that implements a
/// command reads the values from a [io.leme.common.cli.CommandLine]. A released name is never
/// removed; it becomes a hidden alias.
///
/// This package depends only on the JDK and `syntax`, so that a checkout can compile it without
/// Maven. It uses no reflection, which would slow down the start of a server.
@NullMarked
package io.leme.common.cli;

import org.jspecify.annotations.NullMarked;
