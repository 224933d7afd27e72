/// Converts the flags of `leme up` and `leme gateway` to settings, and defines the layout of the
/// data directory. [io.leme.launcher.command.GatewayCommands] declares the flags.
///
/// All problems of a command line are reported together, and no settings are returned then. Paths
/// in settings are absolute. This package opens no port and generates no key.
@NullMarked
package io.leme.launcher.flag;

import org.jspecify.annotations.NullMarked;
