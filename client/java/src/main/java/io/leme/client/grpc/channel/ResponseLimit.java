package io.leme.client.grpc.channel;

import io.grpc.MethodDescriptor;
import io.leme.client.error.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Limits the size of a method's responses. A larger one fails its call before it is parsed and, on
/// a network, before it is received.
///
/// @param admits is asked about a larger response of a store in this process, which is in memory
///   already
public record ResponseLimit<T>(
        MethodDescriptor.Marshaller<T> unlimited, int maxBytes, IntPredicate admits)
        implements MethodDescriptor.Marshaller<T> {
    /// The words of gRPC's own check, which a store in the same process does not pass.
    private static final String TEXT = "gRPC message exceeds maximum size ";

    private static final Pattern SIZE = Pattern.compile(TEXT + "(\\d+): (\\d+)");

    public static <Q, R> MethodDescriptor<Q, R> of(MethodDescriptor<Q, R> method, int maxBytes) {
        return of(method, maxBytes, bytes -> false);
    }

    public static <Q, R> MethodDescriptor<Q, R> of(
            MethodDescriptor<Q, R> method, int maxBytes, IntPredicate admits) {
        return method.toBuilder(
                        method.getRequestMarshaller(),
                        new ResponseLimit<>(method.getResponseMarshaller(), maxBytes, admits))
                .build();
    }

    /// The size of the response, if the call has failed for this limit. The store refuses a large
    /// request in the same words, but with a limit of its own.
    public static OptionalLong exceededBy(StoreException failure, int maxBytes) {
        Matcher size = SIZE.matcher(failure.text());
        return size.find() && Long.parseLong(size.group(1)) == maxBytes
                ? OptionalLong.of(Long.parseLong(size.group(2)))
                : OptionalLong.empty();
    }

    @Override
    public InputStream stream(T value) {
        return unlimited.stream(value);
    }

    @Override
    public T parse(InputStream stream) {
        try {
            int bytes = stream.available();
            if (bytes > maxBytes && !admits.test(bytes)) {
                throw new IllegalStateException(TEXT + maxBytes + ": " + bytes);
            }
            return unlimited.parse(stream);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
