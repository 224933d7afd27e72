/// The commands that are clients of a running gateway, one class for each: they show the history of
/// objects, undo changes, and show the load of the store. They use the HTTP API alone, with the
/// user's kubeconfig and permissions, and also run as the plugin `kubectl leme`. With `--endpoints`
/// they are clients of a store instead, and work on its keys.
@NullMarked
package io.leme.launcher.terminal;

import org.jspecify.annotations.NullMarked;
