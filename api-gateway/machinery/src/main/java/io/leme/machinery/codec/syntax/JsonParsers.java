package io.leme.machinery.codec.syntax;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.BufferRecycler;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.core.util.RecyclerPool;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/// Makes parsers for JSON whose field names come from clients.
///
/// Names have no length limit of their own, because managed fields make names of values. A factory
/// of Jackson remembers thousands of names, however long, so it is replaced after a few megabytes
/// of text.
///
/// Threads: any.
public final class JsonParsers {
    private static final long BYTES_PER_FACTORY = 2L << 20;

    private final AtomicLong readBytes = new AtomicLong();
    private final RecyclerPool<BufferRecycler> buffers = JsonRecyclerPools.newBoundedPool(64);
    private final int maxDepth;
    private volatile JsonFactory factory;

    public JsonParsers() {
        this(StreamReadConstraints.DEFAULT_MAX_DEPTH);
    }

    public JsonParsers(int maxDepth) {
        this.maxDepth = maxDepth;
        this.factory = newFactory();
    }

    /// @param text in UTF-8; no other encoding is detected, because estimates of memory scan the
    ///   bytes
    public JsonParser of(byte[] text) throws IOException {
        return of(text, 0, text.length);
    }

    public JsonParser of(byte[] text, int offset, int length) throws IOException {
        JsonFactory current = factory;
        if (readBytes.addAndGet(length) > BYTES_PER_FACTORY) {
            readBytes.set(0);
            factory = newFactory();
        }
        return current.createParser(text, offset, length);
    }

    /// Reads the JSON of a request with [TreeReader#read], after replacing invalid Unicode.
    public TreeReader.Read read(byte[] body, Set<String> unknown) throws IOException {
        try (JsonParser parser = of(WellFormedJson.of(body))) {
            return TreeReader.read(parser, unknown);
        }
    }

    private JsonFactory newFactory() {
        return JsonFactory.builder()
                .recyclerPool(buffers)
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .disable(JsonFactory.Feature.CHARSET_DETECTION)
                .streamReadConstraints(
                        StreamReadConstraints.builder()
                                .maxNameLength(Integer.MAX_VALUE)
                                .maxNestingDepth(maxDepth)
                                .build())
                .build();
    }
}
