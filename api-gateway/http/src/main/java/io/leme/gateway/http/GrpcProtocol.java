package io.leme.gateway.http;

/// What the HTTP layer has to know about gRPC, which is HTTP/2 with a status in the trailers.
public final class GrpcProtocol {
    public static final String CONTENT_TYPE = "application/grpc";

    /// These two fields of a complete reply are sent as its trailers.
    public static final String STATUS = "grpc-status";

    public static final String MESSAGE = "grpc-message";

    private GrpcProtocol() {}

    /// gRPC-Web is another protocol, and does not count.
    public static boolean isContentType(String type) {
        return type.equals(CONTENT_TYPE) || type.equals(CONTENT_TYPE + "+proto");
    }

    public static boolean isTrailer(HttpField field) {
        return field.name().equals(STATUS) || field.name().equals(MESSAGE);
    }

    /// Whether a method of etcd answers with any number of messages.
    public static boolean isStreaming(String path) {
        return path.endsWith("/Watch")
                || path.endsWith("/LeaseKeepAlive")
                || path.endsWith("/Observe");
    }
}
