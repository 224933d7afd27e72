package io.leme.store;

import static io.leme.store.StoreCalls.withHeader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCalls;
import io.leme.store.auth.Passwords;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// What users may do, whom certificates name. Zoë may read `[r, s)`, write `[w, x)` and do both in
/// `[b, c)`; the guest has no role. Lease 1 has the key `secret`, 2 has `r1`, and 3 has `w1`.
@Tag("server")
class UserRightsTest {
    private static final String DENIED = "etcdserver: permission denied";
    private static final String WRONG_PASSWORD =
            "etcdserver: authentication failed, invalid user ID or password";

    /// Has the fields that any method needs to get as far as its check of permissions.
    private static final Map<String, String> REQUESTS =
            Map.ofEntries(
                    Map.entry("Range", "{key:<secret>}"),
                    Map.entry("RangeStream", "{key:<secret>}"),
                    Map.entry("Changes", "{ranges:[{key:<secret>}]}"),
                    Map.entry("Put", "{key:<secret>}"),
                    Map.entry("DeleteRange", "{key:<secret>}"),
                    Map.entry("Txn", "{compare:[{key:<secret>}]}"),
                    Map.entry("LeaseRevoke", "{ID:1}"),
                    Map.entry("LeaseKeepAlive", "{ID:1}"),
                    Map.entry("LeaseTimeToLive", "{ID:1,keys:true}"),
                    Map.entry("Alarm", "{action:DEACTIVATE}"),
                    Map.entry("UserGet", "{name:root}"),
                    Map.entry("RoleGrantPermission", "{name:z,perm:{key:<secret>}}"),
                    Map.entry("Unlock", "{key:<secret>}"),
                    Map.entry("Lock", "{lease:1}"),
                    Map.entry("Campaign", "{lease:1}"),
                    Map.entry("Proclaim", "{leader:{key:<secret>,lease:1}}"),
                    Map.entry("Resign", "{leader:{key:<secret>}}"));

    private static final Set<String> OF_ALL_USERS =
            Set.of("LeaseGrant", "MemberList", "Status", "Locate");
    private static final Map<String, ManagedChannel> CHANNELS = new HashMap<>();

    @AutoClose private static RunningStore store;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        TestCertificates certificates = new TestCertificates(directory);
        store = RunningStore.startWithTls(directory, certificates, "--client-cert-auth");
        """
        UserAdd {name:root,password:p}
        UserAdd {name:guest,password:p}
        UserAdd {name:'Zoë',password:p}
        RoleAdd {name:z}
        RoleGrantPermission {name:z,perm:{permType:READ,key:<r>,range_end:<s>}}
        RoleGrantPermission {name:z,perm:{permType:WRITE,key:<w>,range_end:<x>}}
        RoleGrantPermission {name:z,perm:{permType:READWRITE,key:<b>,range_end:<c>}}
        UserGrantRole {user:'Zoë',role:z}
        UserGrantRole {user:root,role:root}
        LeaseGrant {ID:1,TTL:9000}
        LeaseGrant {ID:2,TTL:9000}
        LeaseGrant {ID:3,TTL:9000}
        LeaseGrant {ID:4,TTL:9000}
        Put {key:<secret>,lease:1}
        Put {key:<r1>,lease:2}
        Put {key:<w1>,lease:3}
        AuthEnable {}
        """
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(words -> asRoot(words[0], words[1]));
    }

    /// A refused watcher is told so in a response. As in etcd 3.7, anybody may ask whether
    /// authentication is on.
    static Stream<String> methods() {
        return JsonCaller.METHODS.keySet().stream()
                .filter(name -> !Set.of("Authenticate", "AuthStatus", "Watch").contains(name));
    }

    @Test
    void aWatchEndsWhenItsUserLosesThePermission() {
        asRoot("UserAdd", "{name:watcher,password:p}");
        asRoot("UserGrantRole", "{user:watcher,role:z}");
        var keys = WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("r1"));
        var watch =
                ClientCalls.blockingServerStreamingCall(
                        as("watcher").channel(),
                        WatchGrpc.getWatchMethod(),
                        CallOptions.DEFAULT.withDeadlineAfter(Duration.ofMinutes(1)),
                        WatchRequest.newBuilder().setCreateRequest(keys).build());
        assertThat(watch.next().getCanceled()).isFalse();

        asRoot("UserRevokeRole", "{name:watcher,role:z}");

        assertThatThrownBy(watch::next).hasMessage("UNAVAILABLE: etcdserver: watch ended");
    }

    @Test
    void anybodyMayAskWhetherAuthenticationIsOn() {
        assertThat(nobody().call("AuthStatus", "{}")).startsWith("OK").contains("enabled: true");
    }

    @ParameterizedTest
    @MethodSource("methods")
    void noMethodServesACallerWithoutAName(String method) {
        assertThat(nobody().call(method, REQUESTS.getOrDefault(method, "{}")))
                .isEqualTo("etcdserver: user name is empty");
    }

    @ParameterizedTest
    @MethodSource("methods")
    void aUserWithoutARoleMayCallNearlyNothing(String method) {
        assertThat(as("guest").call(method, REQUESTS.getOrDefault(method, "{}")))
                .startsWith(OF_ALL_USERS.contains(method) ? "OK" : DENIED);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    true  | Range | {key:<r>,range_end:<s>}
                    false | Range | {key:<r>,range_end:<s0>}
                    false | Range | {key:<r>,range_end:'AA=='}
                    false | Range | {key:<w1>,count_only:true}
                    true  | Changes | {ranges:[{key:<r>,range_end:<s>},{key:<b1>}]}
                    false | Changes | {ranges:[{key:<r>,range_end:<s>},{key:<w1>}]}
                    false | Changes | {ranges:[{key:<r>,range_end:'AA=='}],keys_only:true}
                    true  | Put | {key:<w2>}
                    false | Put | {key:<w2>,prev_kv:true}
                    false | Put | {key:<r2>}
                    false | Put | {key:<b1>,lease:1}
                    false | Put | {key:<b1>,lease:2}
                    true  | Put | {key:<b1>,lease:3,prev_kv:true}
                    true  | DeleteRange | {key:<w5>,range_end:<w6>}
                    false | DeleteRange | {key:<w5>,prev_kv:true}
                    false | DeleteRange | {key:<w5>,range_end:'AA=='}
                    false | Txn | {compare:[{key:<r>,range_end:<t>}]}
                    false | Txn | {failure:[{request_range:{key:<secret>}}]}
                    true  | Txn | {success:[{request_txn:{success:[{request_put:{key:<w2>}}]}}]}
                    false | Txn | {success:[{request_txn:{compare:[{key:<secret>}]}}]}
                    false | Txn | {failure:[{request_txn:{failure:[{request_put:{key:<r2>}}]}}]}
                    false | Txn | {success:[{request_txn:{success:[{request_range:{key:<w1>}}]}}]}
                    false | Txn | {success:[{request_put:{key:<w2>,prev_kv:true}}]}
                    false | Txn | {success:[{request_put:{key:<b1>,lease:1}}]}
                    false | Txn | {success:[{request_delete_range:{key:<w2>,prev_kv:true}}]}
                    false | LeaseRevoke | {ID:2}
                    false | LeaseKeepAlive | {ID:2}
                    true  | LeaseKeepAlive | {ID:3}
                    true  | LeaseTimeToLive | {ID:1}
                    true  | LeaseTimeToLive | {ID:2,keys:true}
                    false | LeaseTimeToLive | {ID:3,keys:true}
                    false | LeaseLeases | {}
                    true  | Watch | {create_request:{key:<r>,range_end:<s>}}
                    false | Watch | {create_request:{key:<r>,range_end:'AA=='}}
                    false | Watch | {create_request:{range_end:<s>}}
                    false | Watch | {create_request:{key:<w1>}}
                    true  | Lock | {name:<block>,lease:4}
                    false | Lock | {name:<block>,lease:1}
                    false | Lock | {name:<wlock>,lease:4}
                    true  | Campaign | {name:<ballot>,lease:4}
                    false | Campaign | {name:<race>,lease:4}
                    true  | Alarm | {action:GET}
                    false | Alarm | {action:ACTIVATE,alarm:NOSPACE}
                    true  | UserGet | {name:'Zoë'}
                    true  | RoleGet | {role:z}
                    false | RoleGet | {role:root}
                    false | UserChangePassword | {name:'Zoë',password:q}
                    false | UserGrantRole | {user:'Zoë',role:root}
                    """)
    void aUserMayDoWhatTheRolesAllow(boolean allowed, String method, String request) {
        String answer = as("Zoë").call(method, request);

        if (allowed) {
            assertThat(answer).startsWith("OK").doesNotContain("cancel_reason");
        } else {
            assertThat(answer).contains(DENIED);
        }
    }

    @Test
    void anEmptyNewPasswordLocksTheUserOutUntilAnotherIsSet() {
        asRoot("UserAdd", "{name:locked,password:old}");

        asRoot("UserChangePassword", "{name:locked}");
        assertThat(login("locked", "")).isEqualTo(WRONG_PASSWORD);
        assertThat(login("locked", "old")).isEqualTo(WRONG_PASSWORD);

        asRoot("UserChangePassword", "{name:locked,password:new}");
        assertThat(login("locked", "new")).startsWith("OK");
    }

    @Test
    void aHashCountsOnlyWithoutAPassword() {
        String hash = base64(new Passwords(4, new Random(1)).hash("hashed"));

        asRoot("UserAdd", "{name:both,password:plain,hashedPassword:'" + hash + "'}");
        assertThat(login("both", "hashed")).isEqualTo(WRONG_PASSWORD);
        assertThat(login("both", "plain")).startsWith("OK");

        asRoot("UserChangePassword", "{name:both,hashedPassword:'" + hash + "'}");
        assertThat(login("both", "hashed")).startsWith("OK");
        asRoot("UserChangePassword", "{name:both,hashedPassword:'" + base64("short") + "'}");
        assertThat(login("both", "short")).isEqualTo(WRONG_PASSWORD);
    }

    /// A grpc-gateway, whose certificate names nobody although it is root's.
    private static JsonCaller nobody() {
        return new JsonCaller(withHeader(as("root").channel(), "grpcgateway-accept", "*/*"));
    }

    private static String login(String user, String password) {
        return nobody().call("Authenticate", "{name:%s,password:'%s'}".formatted(user, password));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void asRoot(String method, String request) {
        assertThat(as("root").call(method, request)).startsWith("OK");
    }

    private static JsonCaller as(String user) {
        return new JsonCaller(CHANNELS.computeIfAbsent(user, store::inProcessChannel));
    }
}
