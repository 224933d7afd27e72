package io.leme.testbed.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Response that a thread waits for.
public final class BlockingResponse implements ResponseHandler {
    private static final int TIMEOUT_SECONDS = 60;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final StringBuilder body = new StringBuilder();
    private final CompletableFuture<Integer> code = new CompletableFuture<>();

    @Override
    public void part(ByteBuf piece) {
        body.append(piece.toString(StandardCharsets.UTF_8));
    }

    @Override
    public void ended(int status) {
        code.complete(status);
    }

    @Override
    public void failed(Throwable cause) {
        code.completeExceptionally(cause);
    }

    /// Waits for the response and returns its body.
    ///
    /// @throws IOException if the status code is none of `codes`, or there is no response
    public String await(int... codes) throws IOException, InterruptedException {
        try {
            int status = code.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (Arrays.stream(codes).noneMatch(each -> each == status)) {
                throw new IOException(status + " " + body);
            }
            return body.toString();
        } catch (ExecutionException e) {
            throw new IOException("no response: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new IOException("no response for " + TIMEOUT_SECONDS + " s", e);
        }
    }

    /// Like [#await], but parses the body.
    public JsonNode json(int... codes) throws IOException, InterruptedException {
        return JSON.readTree(await(codes));
    }

    /// Like [#await], but returns the status code.
    public int status(int... codes) throws IOException, InterruptedException {
        var _ = await(codes);
        return code.join();
    }
}
