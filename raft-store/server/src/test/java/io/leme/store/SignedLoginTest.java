package io.leme.store;

import static io.leme.store.StoreCalls.enableAuth;
import static io.leme.store.StoreCalls.logIn;
import static io.leme.store.StoreCalls.putRequest;
import static io.leme.store.StoreCalls.withHeader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.testbed.cluster.TestCertificates.Identity;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthRoleAddRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Logins whose tokens are signed and not remembered.
@Tag("server")
class SignedLoginTest {
    private static final PutRequest PUT = putRequest("a", "");

    @TempDir Path directory;

    @Test
    void aSignedTokenIsGoodUntilUsersChange() throws Exception {
        Identity keys = new TestCertificates(directory).issue("tokens");
        String flag =
                "--auth-token=jwt,sign-method=ES256,pub-key=%s,priv-key=%s"
                        .formatted(keys.certificate(), keys.key());
        try (RunningStore store = RunningStore.start(directory, "http", flag)) {
            ManagedChannel channel = store.connect();
            enableAuth(channel);
            String token = logIn(channel, "root");

            assertThat(token.split("\\.")).hasSize(3);
            as(channel, token).put(PUT);
            assertThat(refusal(as(channel, token + "x")))
                    .isEqualTo("etcdserver: invalid auth token");

            AuthGrpc.newBlockingStub(withHeader(channel, "token", token))
                    .roleAdd(AuthRoleAddRequest.newBuilder().setName("new").build());

            assertThat(refusal(as(channel, token)))
                    .isEqualTo("etcdserver: revision of auth store is old");
            as(channel, logIn(channel, "root")).put(PUT);
        }
    }

    private static String refusal(KVGrpc.KVBlockingStub keys) {
        StatusRuntimeException refused =
                catchThrowableOfType(StatusRuntimeException.class, () -> keys.put(PUT));
        assertThat(refused).isNotNull();
        return String.valueOf(refused.getStatus().getDescription());
    }

    private static KVGrpc.KVBlockingStub as(ManagedChannel channel, String token) {
        return KVGrpc.newBlockingStub(withHeader(channel, "token", token));
    }
}
