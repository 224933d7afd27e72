package io.leme.store.conformance.process;

import java.io.IOException;

/// The signals a test sends to a member.
enum Signal {
    STOP,
    CONT,
    TERM,
    KILL;

    void send(long pid) {
        try {
            // The shell's own kill, because small systems have no such program.
            int code =
                    new ProcessBuilder("sh", "-c", "kill -" + name() + " " + pid)
                            .inheritIO()
                            .start()
                            .waitFor();
            if (code != 0) {
                throw new IllegalStateException("kill -" + name() + " " + pid + ": " + code);
            }
        } catch (IOException failure) {
            throw new IllegalStateException("cannot send signals", failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }
}
