package io.leme.launcher.terminal.top;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/// The source of the statistics. Methods throw a [TerminalFailure].
public interface TopSource {
    /// Names the server for the user.
    String title();

    /// An object of the kind `Top`.
    ObjectNode top();

    /// An object of the kind `Store`; empty if the user may not see it.
    Optional<ObjectNode> store();
}
