/// A small client of the Kubernetes API for the commands in a terminal. It finds its server and its
/// credentials as kubectl does, and reports every failure as a [TerminalFailure] for the user.
@NullMarked
package io.leme.launcher.terminal.api;

import org.jspecify.annotations.NullMarked;
