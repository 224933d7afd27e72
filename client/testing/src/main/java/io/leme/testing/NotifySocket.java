package io.leme.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// The socket on which a service manager receives notifications. A Python process holds it, because
/// the JDK has no datagram sockets in the Unix domain.
public final class NotifySocket implements AutoCloseable {
    private static final String RECEIVER =
            """
            import socket, sys
            name = sys.argv[1]
            receiver = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
            receiver.bind("\\0" + name[1:] if name[0] == "@" else name)
            receiver.settimeout(240)
            message = b"bound"
            while True:
                sys.stdout.buffer.write(message.replace(b"\\n", b"|") + b"\\n")
                sys.stdout.flush()
                message = receiver.recv(4096)
            """;

    private final String name;
    private final Process receiver;
    private final BufferedReader messages;

    /// Skips the calling test without Python.
    ///
    /// @param name a path, or `@` and a name in the abstract namespace
    public NotifySocket(String name) throws IOException {
        Programs.require("python3");
        this.name = name;
        receiver =
                new ProcessBuilder("python3", "-S", "-c", RECEIVER, name)
                        .redirectErrorStream(true)
                        .start();
        messages = receiver.inputReader(UTF_8);
        through("bound");
    }

    /// A socket with a new name in the abstract namespace.
    public static NotifySocket open() throws IOException {
        return new NotifySocket("@leme-" + UUID.randomUUID());
    }

    /// The value for the variable `NOTIFY_SOCKET`.
    public String name() {
        return name;
    }

    /// Waits for a message that starts with `prefix`, and returns the new messages up to it, with
    /// `|` for each line break. Fails after four minutes without a message.
    public List<String> through(String prefix) throws IOException {
        List<String> received = new ArrayList<>();
        for (String line = messages.readLine(); line != null; line = messages.readLine()) {
            received.add(line);
            if (line.startsWith(prefix)) {
                return received;
            }
        }
        throw new AssertionError("no message " + prefix + " among " + received);
    }

    @Override
    public void close() {
        receiver.destroyForcibly();
    }
}
