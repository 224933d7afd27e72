/// The commands that are clients of a running gateway, one class for each: they show the history of
/// objects, undo changes, and show the load of the store. They use the HTTP API alone, with the
/// user's kubeconfig and permissions, and also run as the plugin `kubectl leme`.
@NullMarked
package io.leme.launcher.terminal;

import org.jspecify.annotations.NullMarked;
