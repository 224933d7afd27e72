package io.leme.store.rpc.discovery;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The entries of one cluster in a discovery service. An [IOException] means that a call may
/// succeed later.
public interface DiscoveryRegistry extends AutoCloseable {
    /// @param memberId in hexadecimal
    /// @param peerUrls `name=URL`, for each URL of the member
    /// @param order smaller for a member that has registered earlier
    record Entry(String memberId, String peerUrls, long order) {}

    /// The number of initial members as it is stored; empty if the token is unknown.
    Optional<String> size() throws IOException;

    List<Entry> entries() throws IOException;

    void register(String memberId, String peerUrls) throws IOException;

    @Override
    void close();
}
