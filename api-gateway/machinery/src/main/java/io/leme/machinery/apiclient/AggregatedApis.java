package io.leme.machinery.apiclient;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.User;
import java.util.Optional;

/// Reads paths of aggregated API servers that are not those of objects, such as metrics.
///
/// Threads: any.
@FunctionalInterface
public interface AggregatedApis {
    /// There is no such server.
    AggregatedApis NONE = (_, _, _) -> Optional.empty();

    /// @param target the path below that of the version, and the query; encoded
    /// @return empty unless an `APIService` of this version has a server that answers
    /// @throws ApiException if the request fails
    Optional<ObjectNode> get(User user, GroupVersion version, String target);
}
