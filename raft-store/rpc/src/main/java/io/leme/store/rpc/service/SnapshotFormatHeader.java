package io.leme.store.rpc.service;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.leme.store.service.maintenance.SnapshotArchives.Format;

/// The request header with which a client asks for a snapshot as an archive. Servers that do not
/// know it ignore it, so the client has to accept both formats.
public final class SnapshotFormatHeader implements ServerInterceptor {
    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("leme-snapshot-format", Metadata.ASCII_STRING_MARSHALLER);
    private static final String ARCHIVE = "archive";
    private static final Context.Key<Format> FORMAT =
            Context.keyWithDefault("snapshot format", Format.ETCD_DATABASE);

    SnapshotFormatHeader() {}

    public static void askForArchive(Metadata headers) {
        headers.put(HEADER, ARCHIVE);
    }

    /// The format that the current call has asked for.
    static Format current() {
        return FORMAT.get();
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        return ARCHIVE.equals(headers.get(HEADER))
                ? Contexts.interceptCall(
                        Context.current().withValue(FORMAT, Format.ARCHIVE), call, headers, next)
                : next.startCall(call, headers);
    }
}
