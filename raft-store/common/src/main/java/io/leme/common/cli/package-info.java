/// The parser of the command line, and the help and shell completion that are generated from
/// declarations. Those of the store are here, because the gateway's commands share their flags.
///
/// The module that implements a command reads the values from a [io.leme.common.cli.CommandLine]. A
/// released name is never removed; it becomes a hidden alias.
///
/// This package depends only on the JDK and `syntax`, so that a checkout can compile it without
/// Maven. It uses no reflection, which would slow down the start of a server.
@NullMarked
package io.leme.common.cli;

import org.jspecify.annotations.NullMarked;
