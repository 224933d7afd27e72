package io.leme.store.rpc.top;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Attributes;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.stub.MetadataUtils;
import io.leme.common.top.ClientName;
import io.leme.store.command.LimitedSpace;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.Flow;
import io.leme.store.fairness.Requester;
import io.leme.store.rpc.call.AuthorInterceptor;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.rpc.call.CommonName;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.store.rpc.call.SpaceHeader;
import io.leme.store.service.Caller;
import io.leme.store.service.CallerAuthenticator;
import io.leme.wire.history.Author;
import io.leme.wire.top.TopClient;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Names the client of a call. That takes microseconds, so it is left until the call is counted.
///
/// Threads: any; two may work out the same name.
public final class CallOrigin {
    private static final Metadata.Key<String> USER_AGENT =
            Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER);

    /// The client for which an in-process call is made. It is ignored on the client port.
    private static final Metadata.Key<byte[]> FORWARDED =
            Metadata.Key.of("leme-origin-bin", Metadata.BINARY_BYTE_MARSHALLER);

    static final Context.Key<CallOrigin> CURRENT = Context.key("origin");

    private final ServerCall<?, ?> call;
    private final CallerAuthenticator callers;
    private final Optional<String> token;
    private final String userAgent;
    private final byte @Nullable [] author;
    private final byte @Nullable [] forwarded;
    private final byte @Nullable [] spaceHeader;
    private final @Nullable LimitedSpace space;
    private @Nullable ClientName name;
    private volatile boolean heldBack;

    /// @throws StoreErrorException as [SpaceHeader#parse]
    public CallOrigin(ServerCall<?, ?> call, Metadata metadata, CallerAuthenticator callers) {
        this.call = call;
        this.callers = callers;
        this.token = CallerCredentials.token(metadata);
        this.userAgent = Objects.requireNonNullElse(metadata.get(USER_AGENT), "");
        this.author = metadata.get(AuthorInterceptor.HEADER);
        this.forwarded = LoopbackServer.isCurrentCallInProcess() ? metadata.get(FORWARDED) : null;
        this.spaceHeader = metadata.get(SpaceHeader.KEY);
        this.space = spaceHeader == null ? null : SpaceHeader.parse(spaceHeader);
    }

    /// Makes the calls of an in-process channel count for a client.
    public static Channel onBehalfOf(ClientName client, Channel loopback) {
        var headers = new Metadata();
        headers.put(FORWARDED, TopMessages.message(client).build().toByteArray());
        return ClientInterceptors.intercept(
                loopback, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /// Makes the calls of a channel name the key space of the current call, if that has one.
    public static Channel inCurrentSpace(Channel channel) {
        CallOrigin origin = CURRENT.get();
        if (origin == null || origin.spaceHeader == null) {
            return channel;
        }
        var headers = new Metadata();
        headers.put(SpaceHeader.KEY, origin.spaceHeader);
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /// Without the port, which differs between the connections of one client.
    public static String host(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress remote && remote.getAddress() != null
                ? remote.getAddress().getHostAddress()
                : "";
    }

    /// Implements [Requester.Source].
    public static Requester currentRequester(String user) {
        CallOrigin origin = CURRENT.get();
        return origin == null
                ? Requester.MEMBER
                : new QueuedCall(origin.flow(user), origin, Context.current());
    }

    /// gRPC cancels the context before it tells the call, and the fast path has only the call.
    private record QueuedCall(Flow flow, CallOrigin origin, Context context) implements Requester {
        @Override
        public boolean isCancelled() {
            return origin.call.isCancelled() || context.isCancelled();
        }

        @Override
        public @Nullable LimitedSpace space() {
            return origin.space;
        }

        @Override
        public void heldBack() {
            origin.heldBack = true;
        }
    }

    /// Any client can name spaces, so all of them together are only one further identity.
    private Flow flow(String user) {
        Flow own = connectionFlow(user);
        return space == null
                ? own
                : new Flow(own.identity().concat("\0spaces"), space.prefix().hashCode());
    }

    /// An author does not count, because any client can name one. Forwarded calls have a flow for
    /// each client's name.
    private Flow connectionFlow(String user) {
        if (forwarded != null) {
            return new Flow(user.isEmpty() ? name().address() : user, name().hashCode());
        }
        Attributes connection = call.getAttributes();
        String identity = user.isEmpty() ? CommonName.of(call).orElse("") : user;
        return new Flow(
                identity.isEmpty()
                        ? host(connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
                        : identity,
                System.identityHashCode(connection));
    }

    boolean wasHeldBack() {
        return heldBack;
    }

    public ClientName name() {
        ClientName known = name;
        if (known == null) {
            known = forwarded == null ? ownName() : forwardedName(forwarded);
            name = known;
        }
        return known;
    }

    /// Whether the caller may read all keys that begin with a prefix.
    boolean mayRead(String prefix) {
        try {
            return TopService.mayRead(caller(), prefix);
        } catch (StoreErrorException unauthenticated) {
            return false;
        }
    }

    private ClientName ownName() {
        String user = storeUser().or(() -> CommonName.of(call)).orElse("");
        String host = host(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        Author passed = passedOn();
        return passed.getUser().isEmpty() && passed.getClient().isEmpty()
                ? new ClientName(user, ClientName.program(userAgent), host, "")
                : new ClientName(
                        passed.getUser(), ClientName.program(passed.getClient()), host, user);
    }

    /// The JSON gateway passes a token on without knowing its user.
    private ClientName forwardedName(byte[] encoded) {
        try {
            ClientName told = TopMessages.name(TopClient.parseFrom(encoded));
            return storeUser()
                    .filter(_ -> told.via().isEmpty())
                    .map(user -> new ClientName(user, told.client(), told.address(), ""))
                    .orElse(told);
        } catch (InvalidProtocolBufferException malformed) {
            return ownName();
        }
    }

    private Caller caller() {
        return callers.isAuthOn()
                ? callers.find(token, CommonName.of(call).or(() -> LoopbackServer.identity(call)))
                : callers.nobody();
    }

    private Optional<String> storeUser() {
        try {
            return Optional.of(caller().identity().user()).filter(user -> !user.isEmpty());
        } catch (StoreErrorException invalidToken) {
            return Optional.empty();
        }
    }

    private Author passedOn() {
        try {
            return author == null ? Author.getDefaultInstance() : Author.parseFrom(author);
        } catch (InvalidProtocolBufferException malformed) {
            return Author.getDefaultInstance();
        }
    }
}
