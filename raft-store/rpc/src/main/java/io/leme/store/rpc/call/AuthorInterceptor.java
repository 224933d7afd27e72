package io.leme.store.rpc.call;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.leme.store.base.Bytes;
import io.leme.store.command.CommandAuthor;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Adds the [CommandAuthor] to the context of the calls that can make revisions, where
/// [CallerProposer] finds it. A call without an author costs one lookup in its metadata.
public final class AuthorInterceptor implements ServerInterceptor {
    /// For whom the caller writes, as a message `lemepb.Author`.
    public static final Metadata.Key<byte[]> HEADER =
            Metadata.Key.of("leme-author-bin", Metadata.BINARY_BYTE_MARSHALLER);

    /// The whole author, from locks and elections to the calls that they make. It is ignored on the
    /// client port.
    private static final Metadata.Key<byte[]> FORWARDED =
            Metadata.Key.of("leme-forwarded-author-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final Context.Key<CommandAuthor> CURRENT =
            Context.keyWithDefault("author", CommandAuthor.NONE);

    private static final Set<String> WRITING_METHODS =
            Set.of(
                    "etcdserverpb.KV/Put",
                    "etcdserverpb.KV/DeleteRange",
                    "etcdserverpb.KV/Txn",
                    "lemepb.Spaces/Grant",
                    "etcdserverpb.Lease/LeaseRevoke",
                    "v3lockpb.Lock/Lock",
                    "v3lockpb.Lock/Unlock",
                    "v3electionpb.Election/Campaign",
                    "v3electionpb.Election/Proclaim",
                    "v3electionpb.Election/Resign");

    private final BiFunction<ServerCall<?, ?>, Metadata, CommandAuthor> authors;

    private AuthorInterceptor(BiFunction<ServerCall<?, ?>, Metadata, CommandAuthor> authors) {
        this.authors = authors;
    }

    /// @param commonName finds the common name of a caller
    public static AuthorInterceptor forClients(
            Function<ServerCall<?, ?>, Optional<String>> commonName) {
        return new AuthorInterceptor((call, metadata) ->
                author(commonName.apply(call).orElse(""), metadata.get(HEADER)));
    }

    /// For the calls that pass a [CredentialsForwarder].
    public static AuthorInterceptor forForwardedCalls() {
        return new AuthorInterceptor((_, metadata) -> {
            byte[] forwarded = metadata.get(FORWARDED);
            return forwarded == null
                    ? CommandAuthor.NONE
                    : new CommandAuthor(Bytes.wrap(forwarded));
        });
    }

    /// The author of the current call, with the common name as its store user.
    static CommandAuthor current() {
        return CURRENT.get();
    }

    static void forward(CommandAuthor author, Metadata metadata) {
        if (!author.isNone()) {
            metadata.put(FORWARDED, author.encoded().unsafeArray());
        }
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        boolean writes = WRITING_METHODS.contains(call.getMethodDescriptor().getFullMethodName());
        CommandAuthor author = writes ? authors.apply(call, metadata) : CommandAuthor.NONE;
        return author.isNone()
                ? next.startCall(call, metadata)
                : Contexts.interceptCall(
                        Context.current().withValue(CURRENT, author), call, metadata, next);
    }

    /// A header that cannot be parsed counts as none, because a write does not depend on it.
    private static CommandAuthor author(String commonName, byte @Nullable [] header) {
        if (header == null) {
            return CommandAuthor.ofStoreUser(commonName);
        }
        try {
            var told = io.leme.wire.history.Author.parseFrom(header);
            return CommandAuthor.of(
                    commonName,
                    told.getUser(),
                    told.getClient(),
                    told.getVerb(),
                    told.getAuditId(),
                    told.getImpersonator());
        } catch (InvalidProtocolBufferException malformed) {
            return CommandAuthor.ofStoreUser(commonName);
        }
    }
}
