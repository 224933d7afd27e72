package io.leme.store.archive.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A server on loopback that answers each request with the bytes that a test chooses, and then ends
/// the connection.
final class ScriptedS3Server implements AutoCloseable {
    /// At the end of an answer, keeps the connection open and silent instead.
    static final String STALL = "<stall>";

    /// Each with its head and the beginning of its body.
    final List<String> requests = new CopyOnWriteArrayList<>();

    private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    ScriptedS3Server(Function<String, String> script) throws IOException {
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    while (!socket.isClosed()) {
                        try (Socket client = socket.accept()) {
                            serve(client, script);
                        } catch (IOException ignored) {
                            // The client has gone, or the test is over.
                        }
                    }
                });
    }

    private void serve(Socket client, Function<String, String> script) throws IOException {
        var in = new BufferedInputStream(client.getInputStream());
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0) {
                return;
            }
            head.append((char) next);
        }
        byte[] body = in.readNBytes(number(head.toString(), "Content-Length: "));
        String request = head + new String(body, 0, Math.min(body.length, 1000), UTF_8);
        requests.add(request);
        String answer = script.apply(request);
        client.getOutputStream().write(answer.replace(STALL, "").getBytes(UTF_8));
        if (answer.endsWith(STALL)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
    }

    /// The number after `label`; 0 if there is none.
    static int number(String request, String label) {
        Matcher found = Pattern.compile(label + "(\\d+)").matcher(request);
        return found.find() ? Integer.parseInt(found.group(1)) : 0;
    }

    static String answer(int status, String body, String... fields) {
        String more = Stream.of(fields).map(field -> field + "\r\n").collect(Collectors.joining());
        return "HTTP/1.1 "
                + status
                + " X\r\nConnection: close\r\nContent-Length: "
                + body.length()
                + "\r\n"
                + more
                + "\r\n"
                + body;
    }

    String endpoint() {
        return "http://127.0.0.1:" + socket.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
