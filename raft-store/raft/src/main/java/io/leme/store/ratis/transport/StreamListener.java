package io.leme.store.ratis.transport;

/// Gets what arrives on a stream, in order and on the event loop. After the messages, exactly one
/// of the two other methods is called.
public interface StreamListener {
    /// An exception fails the stream.
    void onMessage(byte[] message);

    /// The other side has sent all its messages.
    void onCompleted();

    /// The stream was refused, or failed by either side, or has lost its connection.
    void onFailure(StreamException failure);
}
