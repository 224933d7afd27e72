package io.leme.store.conformance.process;

import io.grpc.Status;
import io.leme.fixtures.Eventually;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// What a call came back with: a message, or a code and a text.
public sealed interface Answer<A> {
    /// The call succeeded.
    record Given<A>(A message) implements Answer<A> {}

    /// The call was refused, failed or ran out of time.
    record Refused<A>(Status.Code code, String text) implements Answer<A> {}

    /// The message, or an assertion that names the refusal.
    default A orFail() {
        return switch (this) {
            case Given<A>(A message) -> message;
            case Refused<A>(Status.Code code, String text) ->
                    throw new AssertionError("refused: " + code + " " + text);
        };
    }

    /// Whether a message came back.
    default boolean isGiven() {
        return this instanceof Given<A>;
    }

    /// Whether the call was refused with this in its text.
    default boolean says(String part) {
        return this instanceof Refused<A> refused && refused.text().contains(part);
    }

    /// The first answer of a call that is not `UNAVAILABLE`.
    static <A> Answer<A> settled(Supplier<Answer<A>> call) {
        var last = new AtomicReference<Answer<A>>();
        return Eventually.poll(
                () -> "another answer than " + last,
                () -> {
                    last.set(call.get());
                    return last.get() instanceof Refused<A> refused
                                    && refused.code() == Status.Code.UNAVAILABLE
                            ? Optional.empty()
                            : Optional.of(last.get());
                });
    }
}
