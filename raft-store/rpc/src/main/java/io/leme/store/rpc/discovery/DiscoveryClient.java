package io.leme.store.rpc.discovery;

import com.google.protobuf.ByteString;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.leme.store.config.DiscoverySettings;
import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.SocketUrl;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.tls.RestrictedTrustManager;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.KVGrpc.KVBlockingStub;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads and writes keys of a discovery service. After a failure it takes the next endpoint, and
/// logs in again.
///
/// Calls throw [InvalidSettingsException] when the service refuses the user, and [IOException] when
/// they may succeed later. Threads: one.
public final class DiscoveryClient implements AutoCloseable {
    private static final Set<Status.Code> REFUSALS =
            Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.PERMISSION_DENIED);

    private final DiscoverySettings.V3 settings;
    private final ChannelCredentials tls;
    private int endpoint;
    private @Nullable ManagedChannel channel;
    private Metadata headers = new Metadata();

    /// @throws IOException when the files for TLS cannot be used
    public DiscoveryClient(DiscoverySettings.V3 settings) throws IOException {
        this.settings = settings;
        this.tls = credentials(settings.tls());
    }

    private static ChannelCredentials credentials(DiscoverySettings.Tls tls) throws IOException {
        TlsChannelCredentials.Builder builder = TlsChannelCredentials.newBuilder();
        builder.trustManager(
                tls.verifiesServer()
                        ? RestrictedTrustManager.ofServers(tls.authority())
                        : RestrictedTrustManager.ofEverybody());
        if (tls.own().isPresent()) {
            builder.keyManager(tls.own().get().keyManager());
        }
        return builder.build();
    }

    /// @param prefix ends with a character of ASCII
    public List<KeyValue> withPrefix(String prefix) throws IOException {
        int last = prefix.length() - 1;
        String end = prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
        RangeRequest request =
                RangeRequest.newBuilder().setKey(bytes(prefix)).setRangeEnd(bytes(end)).build();
        return call(keys -> keys.range(request)).getKvsList();
    }

    public void put(String key, String value) throws IOException {
        PutRequest request =
                PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
        var _ = call(keys -> keys.put(request));
    }

    private <T> T call(Function<KVBlockingStub, T> call) throws IOException {
        SocketUrl url = new SocketUrl(settings.endpoints().get(endpoint));
        try {
            return call.apply(
                    KVGrpc.newBlockingStub(connect(url))
                            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                            .withDeadlineAfter(settings.timeout()));
        } catch (StatusRuntimeException failure) {
            close();
            endpoint = (endpoint + 1) % settings.endpoints().size();
            String what = url.url() + ": " + failure.getMessage();
            if (REFUSALS.contains(failure.getStatus().getCode())) {
                throw new InvalidSettingsException("discovery: " + what);
            }
            Throwable cause = failure.getCause();
            throw new IOException(cause == null ? what : what + ": " + cause.getMessage(), failure);
        }
    }

    private ManagedChannel connect(SocketUrl url) {
        if (channel != null) {
            return channel;
        }
        ManagedChannel opened =
                NettyChannelBuilder.forAddress(
                                new InetSocketAddress(url.host(), url.port()),
                                url.isSecure() ? tls : InsecureChannelCredentials.create())
                        .build();
        channel = opened;
        headers = new Metadata();
        settings.login().ifPresent(login -> logIn(opened, login));
        return opened;
    }

    private void logIn(ManagedChannel opened, Login login) {
        AuthenticateRequest request =
                AuthenticateRequest.newBuilder()
                        .setName(login.user())
                        .setPassword(login.password())
                        .build();
        try {
            headers.put(
                    CallerCredentials.TOKEN,
                    AuthGrpc.newBlockingStub(opened)
                            .withDeadlineAfter(settings.timeout())
                            .authenticate(request)
                            .getToken());
        } catch (StatusRuntimeException failure) {
            // A service without authentication answers so, and needs no token.
            if (failure.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
                throw failure;
            }
        }
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    @Override
    public void close() {
        if (channel != null) {
            channel.shutdownNow();
            channel = null;
        }
    }
}
