package io.leme.store.ratis.transport;

import io.leme.store.error.GrpcCode;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// The methods of Ratis' protocol between servers, and the decoding of their messages.
public final class RatisMessages {
    private static final String SERVICE = "/ratis.grpc.RaftServerProtocolService/";

    public static final String APPEND_ENTRIES = SERVICE + "appendEntries";
    public static final String REQUEST_VOTE = SERVICE + "requestVote";
    public static final String START_ELECTION = SERVICE + "startLeaderElection";
    public static final String INSTALL_SNAPSHOT = SERVICE + "installSnapshot";

    private RatisMessages() {}

    /// @param message not copied: the entries in the result are views of it
    /// @throws StreamException if it is malformed
    public static <T> T parse(Parser<T> parser, byte[] message) {
        CodedInputStream input = UnsafeByteOperations.unsafeWrap(message).newCodedInput();
        input.enableAliasing(true);
        try {
            return parser.parseFrom(input);
        } catch (InvalidProtocolBufferException malformed) {
            throw new StreamException(GrpcCode.INVALID_ARGUMENT, malformed);
        }
    }
}
