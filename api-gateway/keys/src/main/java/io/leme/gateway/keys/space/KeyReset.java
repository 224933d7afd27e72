package io.leme.gateway.keys.space;

import com.google.protobuf.ByteString;
import io.leme.client.LemeClient;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.machinery.meta.option.ListOptions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Brings the leases of all namespaces back to a saved state, during the reset of a test cluster.
public record KeyReset(SpaceContext context, KeySpaces spaces) {
    /// The prefix of all keys that a reset has to restore.
    public String root() {
        return context.root();
    }

    /// The UIDs of all namespaces.
    public List<String> uids() {
        return context.resource("namespaces").list("", ListOptions.ALL).items().stream()
                .map(each -> each.meta().uid())
                .toList();
    }

    /// Prepares the restore of a key that differs from its saved state. A lease that was granted
    /// since is revoked, and one that has ended is granted again with its whole time to live.
    ///
    /// @param uids of the saved and the present namespaces
    /// @param saved null if the key did not exist
    /// @return false for a key outside of their spaces, which may be another program's, and stays
    public boolean prepare(
            Set<String> uids, ByteSequence key, io.leme.client.kv.@Nullable KeyValue saved) {
        ByteString stored = ByteString.copyFrom(key.asByteBuffer());
        Optional<String> uid = SpaceLayout.uidOf(root(), stored).filter(uids::contains);
        if (uid.isPresent() && stored.startsWith(new SpaceLayout(root(), uid.get()).leases())) {
            prepareLease(key, saved);
        }
        return uid.isPresent();
    }

    private void prepareLease(ByteSequence key, io.leme.client.kv.@Nullable KeyValue saved) {
        LemeClient client = context.store().client();
        long present = client.kv().get(key).first().map(each -> each.lease()).orElse(0L);
        long wanted = saved == null ? 0 : saved.lease();
        try {
            if (present != 0 && present != wanted) {
                long _ = client.leases().revoke(present);
            }
        } catch (StoreException failure) {
            if (!failure.is(ErrorReason.LEASE_NOT_FOUND)) {
                throw failure;
            }
        }
        if (saved != null && client.leases().timeToLive(wanted, false).grantedSeconds() == 0) {
            var _ =
                    client.leases()
                            .grant(NamespaceLeases.secondsIn(saved.value().toUtf8()), wanted);
        }
    }

    /// To be called when all keys have been restored.
    public void finish() {
        spaces.forgetLeaseIds();
    }
}
