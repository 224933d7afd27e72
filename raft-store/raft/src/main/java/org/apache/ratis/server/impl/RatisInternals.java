package org.apache.ratis.server.impl;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentStartEnd;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.TransactionContextImpl;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.DataBlockingQueue;
import org.apache.ratis.util.DataQueue;
import org.apache.ratis.util.JvmPauseMonitor;
import org.apache.ratis.util.MemoizedCheckedSupplier;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.PureJavaCrc32C;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeoutExecutor;
import org.apache.ratis.util.VersionInfo;
import org.jspecify.annotations.Nullable;

/// Every private member of Ratis that a patch uses.
///
/// All are looked up when this class is loaded. [#check] runs before the log is touched, so that a
/// version of Ratis that lacks one of them, or has it with another type, stops the start and not a
/// call much later.
public final class RatisInternals {
    /// The version for which the patches are written. With another one each patch has to be
    /// compared with the new code, also when all members are still there.
    static final String EXPECTED_VERSION = "3.3.0";

    private static final List<String> MISSING = new ArrayList<>();

    static final PrivateField PAUSE_MONITOR =
            field(RaftServerProxy.class, "pauseMonitor", JvmPauseMonitor.class);

    static final PrivateField SERVER_EXECUTOR =
            field(RaftServerImpl.class, "serverExecutor", ExecutorService.class);

    static final PrivateField RETRY_CACHE =
            field(RaftServerImpl.class, "retryCache", RetryCacheImpl.class);
    static final PrivateField WRITE_INDEXES =
            field(RaftServerImpl.class, "writeIndexCache", WriteIndexCache.class);
    static final PrivateField COMMIT_INFOS =
            field(RaftServerImpl.class, "commitInfoCache", CommitInfoCache.class);
    static final PrivateField ROLE = field(RaftServerImpl.class, "role", RoleInfo.class);

    static final PrivateField DIVISION_PROPERTIES =
            field(RaftServerImpl.class, "divisionProperties", DivisionProperties.class);

    static final PrivateField SNAPSHOT_INSTALLATION =
            field(RaftServerImpl.class, "snapshotInstallationHandler");

    static final PrivateField INSTALLING_INDEX =
            field(SNAPSHOT_INSTALLATION.type(), "inProgressInstallSnapshotIndex", AtomicLong.class);

    static final PrivateField APPLY_SIGNAL =
            field(StateMachineUpdater.class, "awaitForSignal", AwaitForSignal.class);

    static final PrivateField APPLY_THREAD =
            field(StateMachineUpdater.class, "updater", Thread.class);
    static final PrivateField TRANSFER_TIMEOUTS =
            field(TransferLeadership.class, "scheduler", TimeoutExecutor.class);

    static final PrivateField LEADER_EVENTS = field(LeaderStateImpl.class, "eventQueue");

    static final PrivateField LEADER_EVENT_QUEUE =
            field(LEADER_EVENTS.type(), "queue", BlockingQueue.class);

    static final PrivateField CACHE_EVICTION =
            field(SegmentedRaftLog.class, "cacheEviction", AwaitToRun.class);

    public static final PrivateField ENTRY_LOADER = field(LogSegment.class, "cacheLoader");

    /// The holder of the file with the term and the vote, and its reference to that file.
    static final PrivateField METADATA = field(RaftStorageImpl.class, "metaFile");

    static final PrivateField METADATA_FILE = field(METADATA.type(), "ref", AtomicReference.class);

    public static final PrivateField STATE =
            field(RaftServerImpl.class, "state", ServerState.class);
    public static final PrivateField LOG = field(ServerState.class, "log", MemoizedSupplier.class);
    static final PrivateField STORAGE =
            field(ServerState.class, "raftStorage", MemoizedCheckedSupplier.class);

    static final PrivateField STORAGE_DIRECTORY = field(RaftStorageImpl.class, "storageDir");
    private static final PrivateField METADATA_NAME =
            field(STORAGE_DIRECTORY.type(), "META_FILE_NAME", String.class);
    private static final PrivateField CONFIGURATION_SUFFIX =
            field(STORAGE_DIRECTORY.type(), "CONF_EXTENSION", String.class);

    private static final PrivateField OPEN_SEGMENTS =
            field(LogSegmentStartEnd.class, "OPEN_SEGMENT_PATTERN", Pattern.class);
    private static final PrivateField CLOSED_SEGMENTS =
            field(LogSegmentStartEnd.class, "CLOSED_SEGMENT_PATTERN", Pattern.class);

    /// The thread that writes the log, with its queue.
    public static final PrivateField LOG_WORKER = field(SegmentedRaftLog.class, "fileLogWorker");

    public static final PrivateField WORKER_QUEUE =
            field(LOG_WORKER.type(), "queue", DataBlockingQueue.class);

    public static final PrivateField QUEUE_ELEMENTS = field(DataQueue.class, "q", Queue.class);
    static final PrivateField WORKER_EXECUTOR =
            field(LOG_WORKER.type(), "workerThreadExecutor", ExecutorService.class);
    static final PrivateField WORKER_FLUSHED =
            field(LOG_WORKER.type(), "submitUpdateCommitEvent", Runnable.class);

    static final PrivateField WORKER_WRITES = field(LOG_WORKER.type(), "writeTasks");

    static final PrivateField ACKNOWLEDGED_INDEX = field(WORKER_WRITES.type(), "index", long.class);

    public static final Class<?> WRITE_TASK = logTask("WriteLog");
    public static final Class<?> START_TASK = logTask("StartLogSegment");
    public static final Class<?> FINALIZE_TASK = logTask("FinalizeLogSegment");
    public static final Class<?> PURGE_TASK = logTask("PurgeLog");
    public static final Class<?> TRUNCATE_TASK = logTask("TruncateLog");

    /// The open segment; null between two segments.
    static final PrivateField WORKER_SEGMENT = field(LOG_WORKER.type(), "out");

    static final PrivateField SEGMENT_CHECKSUM =
            field(WORKER_SEGMENT.type(), "checksum", PureJavaCrc32C.class);

    /// The file of a segment, with a buffer.
    public static final PrivateField SEGMENT_FILE = field(WORKER_SEGMENT.type(), "out");

    public static final PrivateField FILE_CHANNEL =
            field(SEGMENT_FILE.type(), "fileChannel", FileChannel.class);

    /// Whether all that was written to the file has been synced.
    static final PrivateField FILE_SYNCED = field(SEGMENT_FILE.type(), "forced", boolean.class);

    /// Writes the buffer to the file, without a sync.
    static final MethodHandle WRITE_BUFFER = method(SEGMENT_FILE.type(), "flushBuffer", void.class);

    /// The fields that limit the size of an entry.
    static final PrivateField MAX_APPENDED_BYTES =
            field(RaftLogBase.class, "maxBufferSize", int.class);

    static final PrivateField LOG_CACHE = field(SegmentedRaftLog.class, "cache");
    static final PrivateField MAX_READ_SIZE =
            field(LOG_CACHE.type(), "maxOpSize", SizeInBytes.class);
    static final PrivateField SIZE = field(SizeInBytes.class, "size", long.class);
    static final PrivateField QUEUE_BYTES = field(DataQueue.class, "byteLimit", long.class);
    static final PrivateField WORKER_BUFFER =
            field(LOG_WORKER.type(), "writeBuffer", ByteBuffer.class);
    public static final PrivateField FILE_BUFFER =
            field(SEGMENT_FILE.type(), "writeBuffer", ByteBuffer.class);

    static final MethodHandle NEW_CONTEXT =
            constructor(
                    TransactionContextImpl.class,
                    RaftPeerRole.class,
                    StateMachine.class,
                    LogEntryProto.class);

    static final MethodHandle NEW_LEADER_CONTEXT =
            constructor(
                    TransactionContextImpl.class,
                    RaftClientRequest.class,
                    StateMachine.class,
                    StateMachineLogEntryProto.class,
                    ByteString.class,
                    ByteString.class,
                    Object.class);

    private RatisInternals() {}

    /// @throws IllegalStateException when Ratis has another version, or lacks a member
    public static void check() {
        List<String> missing = MISSING.isEmpty() ? missingFileNames() : MISSING;
        String version = VersionInfo.getSoftwareInfoVersion();
        if (!missing.isEmpty() || !EXPECTED_VERSION.equals(version)) {
            String lacks = missing.isEmpty() ? "" : " and has no " + String.join(", ", missing);
            throw new IllegalStateException(
                    "Ratis %s is expected, but %s is on the class path%s"
                            .formatted(EXPECTED_VERSION, version, lacks));
        }
    }

    /// Checks the names and the header by which the store recognizes the files of the log. With
    /// others nothing would fail, but a damaged log would go uninspected.
    private static List<String> missingFileNames() {
        var missing =
                new ArrayList<>(
                        List.of("log_inprogress_1", "log_1-2", "RaftLog1", "raft-meta.conf"));
        // Ratis' public method for the names of segments deletes empty files.
        for (PrivateField names : List.of(OPEN_SEGMENTS, CLOSED_SEGMENTS)) {
            missing.removeIf(((Pattern) names.get(LogSegmentStartEnd.class)).asMatchPredicate());
        }
        missing.remove(US_ASCII.decode(SegmentedRaftLogFormat.getHeaderBytebuffer()).toString());
        Class<?> directory = STORAGE_DIRECTORY.type();
        missing.remove("" + METADATA_NAME.get(directory) + CONFIGURATION_SUFFIX.get(directory));
        return missing;
    }

    private static Class<?> logTask(String name) {
        for (Class<?> nested : LOG_WORKER.type().getDeclaredClasses()) {
            if (nested.getSimpleName().equals(name)) {
                return nested;
            }
        }
        addMissing(LOG_WORKER.type(), name);
        return void.class;
    }

    /// @param owner `void` if it is the type of a missing field, which is listed already
    private static void addMissing(Class<?> owner, String name) {
        if (owner != void.class) {
            MISSING.add(owner.getSimpleName() + "." + name);
        }
    }

    /// A field whose values a patch casts or replaces.
    private static PrivateField field(Class<?> owner, String name, Class<?> type) {
        PrivateField found = field(owner, name);
        if (found.field() != null && found.type() != type) {
            MISSING.add(type.getSimpleName() + " " + owner.getSimpleName() + "." + name);
        }
        return found;
    }

    private static PrivateField field(Class<?> owner, String name) {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return new PrivateField(field);
        } catch (NoSuchFieldException otherVersion) {
            addMissing(owner, name);
            return new PrivateField(null);
        }
    }

    private static MethodHandle method(
            Class<?> owner, String name, Class<?> result, Class<?>... parameters) {
        MethodType type = MethodType.methodType(result, parameters);
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
                    .findVirtual(owner, name, type);
        } catch (ReflectiveOperationException | IllegalArgumentException otherVersion) {
            addMissing(owner, name);
            return MethodHandles.empty(type);
        }
    }

    private static MethodHandle constructor(Class<?> owner, Class<?>... parameters) {
        MethodType type = MethodType.methodType(void.class, parameters);
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
                    .findConstructor(owner, type);
        } catch (ReflectiveOperationException otherVersion) {
            addMissing(owner, "<init>");
            return MethodHandles.empty(type);
        }
    }

    /// A private field of Ratis, looked up once.
    ///
    /// @param field null when it is missing, which [#check] has reported by then
    public record PrivateField(@Nullable Field field) {
        /// The declared type, whose own fields may be private too.
        private Class<?> type() {
            return field == null ? void.class : field.getType();
        }

        public Object get(Object owner) {
            return Objects.requireNonNull(getNullable(owner));
        }

        @Nullable Object getNullable(Object owner) {
            try {
                return known().get(owner);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }

        long getLong(Object owner) {
            try {
                return known().getLong(owner);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }

        /// Also replaces the value of a final field.
        public void set(Object owner, Object value) {
            try {
                known().set(owner, value);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }

        private Field known() {
            return Objects.requireNonNull(field);
        }
    }
}
