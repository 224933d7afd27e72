package io.leme.gateway.http;

import java.util.List;

/// A gzip-compressed source. Compressed bytes are sent whenever enough of them have accumulated.
///
/// @param plain the uncompressed source
public record GzipSource(Reply.Source plain) implements Reply.Source {
    private static final int ENOUGH_BYTES = 16 * 1024;

    @Override
    public void writeTo(Reply.Sink sink) throws InterruptedException {
        try (var member = new GzipMember()) {
            write(member, sink);
        }
    }

    private void write(GzipMember member, Reply.Sink sink) throws InterruptedException {
        boolean[] open = {true};
        plain.writeTo(messages -> {
            member.add(messages);
            if (member.available() >= ENOUGH_BYTES) {
                open[0] = sink.write(List.of(Message.of(member.take())));
            }
            return open[0];
        });
        if (open[0]) {
            boolean _ = sink.write(List.of(Message.of(member.finish())));
        }
    }

    @Override
    public void stop() {
        plain.stop();
    }
}
