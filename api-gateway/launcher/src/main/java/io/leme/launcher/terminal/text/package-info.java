/// Terminal input and output: colours, tables and documents.
///
/// Every text that comes from a server passes [io.leme.common.cli.Printable] before it is written,
/// so that the name or the value of an object can't send commands to a terminal.
@NullMarked
package io.leme.launcher.terminal.text;

import org.jspecify.annotations.NullMarked;
