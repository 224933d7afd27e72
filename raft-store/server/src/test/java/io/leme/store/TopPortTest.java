package io.leme.store;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.store.StoreCalls.logIn;
import static io.leme.store.StoreCalls.withHeader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.leme.wire.history.Author;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.top.TopClient;
import io.leme.wire.top.TopGrpc;
import io.leme.wire.top.TopRanking;
import io.leme.wire.top.TopRequest;
import io.leme.wire.top.TopResponse;
import io.leme.wire.top.TopRow;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The service `lemepb.Top` of a member with users. Ann may read and write `/a/`, and read the key
/// `/b/1`; the guest has no role. Tests repeat their calls, because old ones leave the rates.
@Tag("server")
class TopPortTest {
    private static final String KILOBYTE = "x".repeat(1000);
    private static final Map<String, Channel> USERS = new HashMap<>();
    @AutoClose private static RunningStore store;
    private static ManagedChannel nobody;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        store = RunningStore.start(directory, "http", "--unsafe-no-fsync");
        nobody = store.connectWithUserAgent("probe/1");
        """
        UserAdd {name:root,password:p}
        UserAdd {name:guest,password:p}
        UserAdd {name:ann,password:p}
        RoleAdd {name:a}
        RoleGrantPermission {name:a,perm:{permType:READWRITE,key:</a/>,range_end:</a0>}}
        RoleGrantPermission {name:a,perm:{permType:READ,key:</b/1>}}
        UserGrantRole {user:ann,role:a}
        UserGrantRole {user:root,role:root}
        Put {key:</a/1>}
        Put {key:</b/1>}
        AuthEnable {}
        """
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(words -> call(nobody, words[0], words[1]));
    }

    @Test
    void eachKindOfCallCountsWithItsBytes() {
        assertEventually(() -> {
            top("root", "/k/");
            call(as("root"), "Put", "{key:</k/put/1>,value:<%s>}".formatted(KILOBYTE));
            call(as("root"), "DeleteRange", "{key:</k/delete/>,range_end:</k/delete0>}");
            for (String folder : List.of("get", "list", "stream", "txn")) {
                call(as("root"), "Put", "{key:</k/%s/1>,value:<%s>}".formatted(folder, KILOBYTE));
            }
            call(as("root"), "Range", "{key:</k/get/1>}");
            call(as("root"), "Range", "{key:</k/list/>,range_end:</k/list0>}");
            call(as("root"), "RangeStream", "{key:</k/stream/>,range_end:</k/stream0>}");
            call(
                    as("root"),
                    "Txn",
                    """
                    {success:[{request_range:{key:</k/txn/1>}},
                      {request_txn:{success:[{request_put:{key:</k/inner/1>}}]}}],
                     failure:[{request_put:{key:</k/skipped/1>}}]}
                    """);

            TopResponse top = top("root", "/k/");
            assertThat(sizes(top.getWrites()))
                    .containsEntry("/k/put/", 1008L)
                    .containsKeys("/k/delete/", "/k/inner/")
                    .doesNotContainKey("/k/skipped/");
            assertThat(sizes(top.getReads()))
                    .containsOnlyKeys("/k/get/", "/k/list/", "/k/stream/", "/k/txn/")
                    .allSatisfy((_, bytes) -> assertThat(bytes).isCloseTo(1050, within(50L)));
        });
    }

    @Test
    void eventsCountForTheirKeysAndTheirWatcher() throws Exception {
        var watch = WatchGrpc.newBlockingV2Stub(as("ann")).watch();
        var range = WatchCreateRequest.newBuilder().setKey(utf8("/a/")).setRangeEnd(utf8("/a0"));
        var _ = watch.write(WatchRequest.newBuilder().setCreateRequest(range).build());
        assertEventually(() -> {
            top("root", "/a/");
            call(as("root"), "Put", "{key:</a/w/1>}");

            TopRanking watches = top("root", "/a/").getWatches();
            assertThat(sizes(watches)).containsKey("/a/w/");
            assertThat(clients(watches)).containsExactly(client("ann", "probe/1", ""));
        });
        watch.cancel("done", null);
    }

    @Test
    void anAuthorThatIsPassedOnIsShownWithWhoPassedIt() {
        var author = Metadata.Key.of("leme-author-bin", Metadata.BINARY_BYTE_MARSHALLER);
        byte[] claimed =
                Author.newBuilder()
                        .setUser("bob")
                        .setClient("kubectl/1 (linux)")
                        .build()
                        .toByteArray();
        assertEventually(() -> {
            top("root", "/p/");
            call(withHeader(as("root"), author, claimed), "Put", "{key:</p/1>}");

            assertThat(clients(top("root", "/p/").getWrites()))
                    .containsExactly(client("bob", "kubectl/1", "root"));
        });
    }

    @Test
    void aUserSeesOnlyPrefixesThatTheyMayReadWholeAndNoTotals() {
        assertEventually(() -> {
            top("ann", "");
            call(as("ann"), "Put", "{key:</a/1>}");
            call(as("root"), "Put", "{key:</b/1>}");
            call(as("ann"), "Range", "{key:</b/1>}");

            TopResponse all = top("root", "");
            assertThat(sizes(all.getWrites())).containsKeys("/a/", "/b/");
            assertThat(all.getWrites().hasSummary()).isTrue();
            assertThat(all.getSpace().getTotal().getKeys()).isGreaterThan(1);
        });

        TopResponse ann = top("ann", "");
        assertThat(ann.toString()).contains("/a/").doesNotContain("/b/", "/k/", "total", "summary");
        assertThat(ann.getReads().getClientsList()).isEmpty();
        assertThat(top("guest", "").toString()).doesNotContain("prefix", "client", "total");
        assertThat(top("ann", "/a/").getWrites().hasSummary()).isTrue();
    }

    @Test
    void aRefusedCallCountsUnderItsMethodAndNamesNoKey() {
        assertEventually(() -> {
            top("root", "/r/");
            top("root", "");
            assertThat(caller(as("guest")).call("Put", "{key:</r/1>}")).contains("denied");
            assertThat(caller(as("guest")).call("Compact", "{revision:1}")).contains("denied");

            assertThat(top("root", "/r/").getWrites().getPrefixesList()).isEmpty();
            assertThat(writesOf(client("guest", "probe/1", ""))).containsOnly("(Put)", "(Compact)");
        });
    }

    @Test
    void failedCallsAndComparisonsCountUnderTheirKeys() {
        assertEventually(() -> {
            top("root", "/f/");
            assertThat(caller(as("root")).call("Put", "{key:</f/put/1>,lease:7}"))
                    .contains("not found");
            assertThat(caller(as("root")).call("Range", "{key:</f/get/1>,revision:999999}"))
                    .contains("future");
            call(
                    as("root"),
                    "Txn",
                    "{compare:[{key:</f/1>,version:9}],success:[{request_put:{key:</f/txn/1>}}]}");
            call(as("root"), "Txn", "{compare:[{key:</f/compare/1>,version:9}]}");

            TopResponse top = top("root", "/f/");
            assertThat(sizes(top.getWrites())).containsOnlyKeys("/f/put/", "/f/txn/");
            assertThat(sizes(top.getReads())).containsOnlyKeys("/f/get/", "/f/compare/");
        });
    }

    @Test
    void aClientOfTheJsonGatewayIsNamedAlsoBehindALock() {
        String token = logIn(nobody, "root");
        assertEventually(() -> {
            top("root", "");
            post(token, "kv/put", "{'key':'L2ov'}");
            post(token, "lock/unlock", "{'key':'L2wv'}");
            post(token, "lease/grant", "{'TTL':600}");
            post(token, "lease/keepalive", "{'ID':7}");
            post(token, "kv/txn", "malformed");

            assertThat(writesOf(client("root", "Patroni/4.0", "")))
                    .containsOnly("/j/", "/l/", "(LeaseGrant)", "(LeaseKeepAlive)", "(Txn)");
        });
    }

    @Test
    void aClientOfThePortCannotClaimAnotherOrigin() {
        var origin = Metadata.Key.of("leme-origin-bin", Metadata.BINARY_BYTE_MARSHALLER);
        byte[] claimed = client("bob", "other/1", "ann").toByteArray();
        assertEventually(() -> {
            top("root", "");
            call(withHeader(as("root"), origin, claimed), "Put", "{key:</o/1>}");

            assertThat(writesOf(client("root", "probe/1", ""))).contains("/o/");
        });
    }

    @Test
    void callsWithoutAUserAndBadRequestsAreRefused() {
        var root = TopGrpc.newBlockingStub(as("root"));

        assertThatThrownBy(
                        () -> TopGrpc.newBlockingStub(nobody).top(TopRequest.getDefaultInstance()))
                .hasMessageContaining("user name is empty");
        assertThatThrownBy(() -> root.top(TopRequest.newBuilder().setDepth(-1).build()))
                .hasMessage("INVALID_ARGUMENT: depth must be from 1 to 16");
        assertThatThrownBy(() -> root.top(TopRequest.newBuilder().setLimit(257).build()))
                .hasMessage("INVALID_ARGUMENT: limit must be from 1 to 256");
        assertThatThrownBy(() -> top("root", KILOBYTE))
                .hasMessage("INVALID_ARGUMENT: prefix must have at most 256 bytes");
    }

    private static TopResponse top(String user, String prefix) {
        return TopGrpc.newBlockingStub(as(user))
                .top(TopRequest.newBuilder().setPrefix(utf8(prefix)).setPairs(true).build());
    }

    private static List<String> writesOf(TopClient client) {
        var all = TopRequest.newBuilder().setPairs(true).setLimit(256).build();
        return TopGrpc.newBlockingStub(as("root")).top(all).getWrites().getPairsList().stream()
                .filter(row -> row.getClient().equals(client))
                .map(row -> row.getPrefix().toStringUtf8())
                .toList();
    }

    /// @param body JSON with single quotes
    private static void post(String token, String rpc, String body) throws Exception {
        var request =
                HttpRequest.newBuilder(
                                URI.create("http://127.0.0.1:" + store.clientPort + "/v3/" + rpc))
                        .version(HttpClient.Version.HTTP_1_1)
                        .headers("Authorization", token, "User-Agent", "Patroni/4.0 Python/3.12")
                        .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        try (var http = HttpClient.newHttpClient()) {
            http.send(request.build(), HttpResponse.BodyHandlers.discarding());
        }
    }

    /// The mean bytes of an operation, by prefix.
    private static Map<String, Long> sizes(TopRanking ranking) {
        return ranking.getPrefixesList().stream()
                .collect(
                        Collectors.toMap(
                                row -> row.getPrefix().toStringUtf8(),
                                row ->
                                        Math.round(
                                                row.getRate().getBytesPerSecond()
                                                        / row.getRate().getPerSecond())));
    }

    private static List<TopClient> clients(TopRanking ranking) {
        return ranking.getClientsList().stream().map(TopRow::getClient).toList();
    }

    private static TopClient client(String user, String client, String via) {
        return TopClient.newBuilder()
                .setUser(user)
                .setClient(client)
                .setAddress("127.0.0.1")
                .setVia(via)
                .build();
    }

    private static void call(Channel channel, String method, String request) {
        assertThat(caller(channel).call(method, request)).startsWith("OK");
    }

    /// Declares each call as a stream, because over a network gRPC never reports a unary one as
    /// ready for its request.
    private static JsonCaller caller(Channel channel) {
        return new JsonCaller(
                ClientInterceptors.intercept(
                        channel,
                        new ClientInterceptor() {
                            @Override
                            public <Q, A> ClientCall<Q, A> interceptCall(
                                    MethodDescriptor<Q, A> method,
                                    CallOptions options,
                                    Channel next) {
                                var type = MethodDescriptor.MethodType.BIDI_STREAMING;
                                return next.newCall(
                                        method.toBuilder().setType(type).build(), options);
                            }
                        }));
    }

    private static Channel as(String user) {
        return USERS.computeIfAbsent(user, _ -> withHeader(nobody, "token", logIn(nobody, user)));
    }

    private static ByteString utf8(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
