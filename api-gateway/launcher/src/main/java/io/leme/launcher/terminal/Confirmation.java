package io.leme.launcher.terminal;

import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Terminal;
import java.io.BufferedReader;
import java.io.IOException;

/// The question before a write.
final class Confirmation {
    private Confirmation() {}

    /// @param advice for a caller without a terminal
    /// @throws TerminalFailure unless the user agrees
    static void ask(Terminal terminal, String advice) {
        BufferedReader keyboard =
                terminal.keyboard()
                        .orElseThrow(() ->
                                new TerminalFailure(
                                        "nothing was written, because there is no"
                                                + " terminal to ask on",
                                        advice));
        terminal.out().print("Go ahead? [y/N] ");
        terminal.out().flush();
        try {
            if (!String.valueOf(keyboard.readLine()).strip().matches("(?i)y|yes")) {
                throw new TerminalFailure("nothing was written");
            }
        } catch (IOException e) {
            throw new TerminalFailure(
                    "nothing was written, because the answer can't be read: " + e.getMessage());
        }
    }
}
