package io.leme.store.ratis.append;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.store.consensus.EntryLog.Outcome;

/// Encodes the [Outcome] of a forwarded entry for the member that has forwarded it: one byte for
/// its kind, then the reason.
final class OutcomeCodec {
    private OutcomeCodec() {}

    static byte[] encode(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Committed() -> frame('c', "");
            case Outcome.NotAppended(String why) -> frame('n', why);
            case Outcome.Unknown(String why) -> frame('u', why);
        };
    }

    static Outcome decode(byte[] frame) {
        if (frame.length == 0) {
            return new Outcome.Unknown("an empty answer of the leader");
        }
        String why = new String(frame, 1, frame.length - 1, UTF_8);
        return switch (frame[0]) {
            case 'c' -> new Outcome.Committed();
            case 'n' -> new Outcome.NotAppended(why);
            default -> new Outcome.Unknown(why);
        };
    }

    private static byte[] frame(char kind, String why) {
        return (kind + why).getBytes(UTF_8);
    }
}
