package io.leme.store.command.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.fuzz.FuzzTarget;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.command.Command;
import io.leme.store.command.Envelope;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/// What is decoded of a log entry is encoded and decoded again as the same.
class EnvelopeFuzzTest implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
        List<Command> all = List.copyOf(Samples.all().values());
        Stream<Envelope> withoutTime =
                Stream.concat(Stream.of(all), all.stream().map(List::of))
                        .map(commands -> new Envelope(7, 1, commands));
        return Stream.concat(withoutTime, Stream.of(Samples.withTime()))
                .map(EnvelopeCodec::encode)
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) {
        List<Envelope> envelopes;
        try {
            envelopes = EnvelopeCodec.decode(ByteBuffer.wrap(input));
        } catch (MalformedBytesException refused) {
            return false;
        }
        for (Envelope envelope : envelopes) {
            assertThat(EnvelopeCodec.decode(ByteBuffer.wrap(EnvelopeCodec.encode(envelope))))
                    .isEqualTo(List.of(envelope));
        }
        return true;
    }
}
