package io.leme.gateway.http.forward;

import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;

/// The body of another server's answer, passed on as it arrives.
///
/// Threads: written by that of the request; any may stop it.
public final class ForwardedBody implements Reply.Source {
    private static final int MOST_BYTES = 64 * 1024;

    private final InputStream body;
    private volatile boolean stopped;

    public ForwardedBody(InputStream body) {
        this.body = body;
    }

    @Override
    public void writeTo(Reply.Sink sink) throws InterruptedException {
        byte[] buffer = new byte[MOST_BYTES];
        try {
            int read = body.read(buffer);
            while (read >= 0 && sink.write(List.of(Message.of(Arrays.copyOf(buffer, read))))) {
                read = body.read(buffer);
            }
        } catch (IOException failure) {
            if (!stopped) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    @Override
    public void stop() {
        stopped = true;
        try {
            body.close();
        } catch (IOException _) {
            // The connection was lost, so there is nothing to close.
        }
    }
}
