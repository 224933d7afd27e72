package io.leme.client;

import io.leme.client.auth.Auth;
import io.leme.client.config.Timing;
import io.leme.client.history.History;
import io.leme.client.kv.Kv;
import io.leme.client.lease.Leases;
import io.leme.client.maintenance.Cluster;
import io.leme.client.maintenance.Maintenance;
import io.leme.client.top.Top;
import io.leme.client.watch.Watches;
import java.time.Duration;

/// Client of one etcd or Leme cluster, shared by all threads of a program.
public interface LemeClient extends AutoCloseable {
    /// Starts building a client.
    static LemeClientBuilder builder() {
        return new LemeClientBuilder();
    }

    /// Builds a client from the variables that `leme env --keys` sets: see
    /// [LemeClientBuilder#environment]. After plain `leme env` it reaches the store of `leme up`,
    /// where it may only read and watch.
    ///
    /// @throws IllegalArgumentException if `ETCDCTL_ENDPOINTS` is not set, or a variable is invalid
    static LemeClient fromEnvironment() {
        return builder().environment(System.getenv()).build();
    }

    /// Reads and changes keys.
    Kv kv();

    /// Watches keys.
    Watches watches();

    /// Grants, renews and ends leases.
    Leases leases();

    /// Reads the state of members.
    Maintenance maintenance();

    /// Changes members, the leader and alarms.
    default Cluster cluster() {
        throw new UnsupportedOperationException("this client does not change the cluster");
    }

    /// Administers users, roles and permissions.
    default Auth auth() {
        throw new UnsupportedOperationException("this client does not administer users");
    }

    /// Reads when revisions were written, by whom, and what they changed.
    default History history() {
        throw new UnsupportedOperationException("this client does not read the history");
    }

    /// Reads request rates and sizes by prefix and client.
    default Top top() {
        throw new UnsupportedOperationException("this client does not read the load");
    }

    /// How long one request may take, including all its attempts.
    default Duration requestTimeout() {
        return Timing.standard().requestTimeout();
    }

    /// Fails all requests in flight, ends watchers, reports kept leases and sessions as lost, and
    /// waits at most 5 s for the connections to close. Leases are not revoked: they expire after
    /// their time to live.
    @Override
    void close();
}
