package io.leme.store.offline.etcd;

import io.leme.store.base.Bytes;
import io.leme.store.command.MemberAlarm;
import io.leme.store.offline.bolt.BoltBucket;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The names in etcd's database: its buckets, and the rows of `meta` and `auth`.
final class EtcdDatabase {
    static final String KEYS = "key";
    static final String META = "meta";
    static final String LEASES = "lease";
    static final String ALARMS = "alarm";
    static final String AUTH = "auth";
    static final String USERS = "authUsers";
    static final String ROLES = "authRoles";
    static final String CLUSTER = "cluster";
    static final String MEMBERS = "members";
    static final String REMOVED_MEMBERS = "members_removed";

    static final Bytes SCHEDULED_COMPACTION = Bytes.utf8("scheduledCompactRev");
    static final Bytes FINISHED_COMPACTION = Bytes.utf8("finishedCompactRev");
    static final Bytes STORAGE_VERSION = Bytes.utf8("storageVersion");
    static final Bytes AUTH_ENABLED = Bytes.utf8("authEnabled");
    static final Bytes AUTH_REVISION = Bytes.utf8("authRevision");

    private EtcdDatabase() {}

    /// The number of an alarm's type.
    static int alarmType(MemberAlarm.Kind kind) {
        return switch (kind) {
            case NO_SPACE -> 1;
            case CORRUPT -> 2;
        };
    }

    /// The rows of a small bucket; none if it is missing.
    static Map<Bytes, Bytes> rows(BoltBucket root, String name) throws IOException {
        Map<Bytes, Bytes> rows = new HashMap<>();
        forEach(root, name, rows::put);
        return rows;
    }

    /// Visits the rows of a bucket, which may be missing.
    static void forEach(BoltBucket root, String name, BoltBucket.Visitor visitor)
            throws IOException {
        Optional<BoltBucket> bucket = root.bucket(name);
        if (bucket.isPresent()) {
            bucket.get().forEach(visitor);
        }
    }
}
