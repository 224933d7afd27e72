package io.leme.store.rpc.top;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.leme.common.top.ClientName;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.AuthorInterceptor;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.rpc.call.CommonName;
import io.leme.store.service.CallerAuthenticator;
import io.leme.wire.history.Author;
import java.net.InetSocketAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Names the client of a call. That takes microseconds, so it is left until the call is counted.
public final class CallOrigin {
    private static final Metadata.Key<String> USER_AGENT =
            Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER);

    private final ServerCall<?, ?> call;
    private final Context context;
    private final CallerAuthenticator callers;
    private final String userAgent;
    private final byte @Nullable [] author;
    private @Nullable ClientName name;

    /// @param context of the call, with its credentials
    public CallOrigin(
            ServerCall<?, ?> call,
            Metadata metadata,
            Context context,
            CallerAuthenticator callers) {
        this.call = call;
        this.context = context;
        this.callers = callers;
        this.userAgent = Objects.requireNonNullElse(metadata.get(USER_AGENT), "");
        this.author = metadata.get(AuthorInterceptor.HEADER);
    }

    /// Threads: one at a time.
    public ClientName name() {
        if (name == null) {
            String user = storeUser();
            Author passed = passedOn();
            name =
                    passed.getUser().isEmpty() && passed.getClient().isEmpty()
                            ? new ClientName(user, ClientName.program(userAgent), host(), "")
                            : new ClientName(
                                    passed.getUser(),
                                    ClientName.program(passed.getClient()),
                                    host(),
                                    user);
        }
        return name;
    }

    private String storeUser() {
        Context outer = context.attach();
        try {
            String user = CallerCredentials.caller(callers).identity().user();
            return user.isEmpty() ? CommonName.of(call).orElse("") : user;
        } catch (StoreErrorException expiredSince) {
            return "";
        } finally {
            context.detach(outer);
        }
    }

    private Author passedOn() {
        try {
            return author == null ? Author.getDefaultInstance() : Author.parseFrom(author);
        } catch (InvalidProtocolBufferException malformed) {
            return Author.getDefaultInstance();
        }
    }

    /// Without the port, which differs between the connections of one client.
    private String host() {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
                                instanceof InetSocketAddress remote
                        && remote.getAddress() != null
                ? remote.getAddress().getHostAddress()
                : "";
    }
}
