package io.leme.store.config;

import static java.util.stream.Collectors.joining;

import io.leme.common.file.DurableFiles;
import io.leme.common.file.OwnerOnly;
import io.leme.store.config.ClusterSettings.MemberAddress;
import io.leme.store.storage.files.LogDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The data directory of a member. It is locked by this process, and has a marker file with the
/// identity of its member.
///
/// The marker is written once, when the directory is created. From then on it determines the
/// identity of the member, and flags for a first start have no effect, as in etcd. The member may
/// get a new name, but the directory is refused to another member of the same cluster.
public final class MemberDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberDirectory.class);
    private static final String MARK = "member.properties";
    private static final String FOUNDER = "founder-";
    private static final String LOCK = "lock";
    private static final String STATE = "state";

    /// What a member keeps in its directory. Other entries may be somebody else's.
    private static final List<String> ENTRIES =
            List.of(
                    """
                    member.properties lock known-members listeners reserve repairs state.damage \
                    log.damage state state/current raft raft.moved raft.incoming raft.outgoing \
                    repair.incoming archive.outgoing restore.partial backups follow fixtures\
                    """
                            .split(" "));

    private final Path path;
    private final FileChannel channel;
    private final boolean isNew;
    private volatile boolean discarded;

    private MemberDirectory(Path path, FileChannel channel, boolean isNew) {
        this.path = path;
        this.channel = channel;
        this.isNew = isNew;
    }

    /// Creates or opens the directory of the settings, and locks it. Its mode stays, but the
    /// member's files in it become their owner's alone, because earlier releases left them
    /// readable.
    ///
    /// @throws InvalidSettingsException when it belongs to another member or is in use
    public static MemberDirectory claim(StoreSettings settings) {
        Path path = settings.member().dataDirectory().toAbsolutePath().normalize();
        try {
            DurableFiles.createDirectories(path);
            FileChannel channel = lock(path);
            ENTRIES.forEach(name -> OwnerOnly.restrictTree(path.resolve(name)));
            boolean isNew =
                    Stream.of(path.resolve(MARK), path.resolve(STATE), LogDirectory.in(path))
                            .allMatch(file -> Files.notExists(file, LinkOption.NOFOLLOW_LINKS));
            if (!Files.exists(path.resolve(MARK))) {
                mark(path, settings);
            } else {
                checkMark(path, settings);
            }
            return new MemberDirectory(path, channel, isNew);
        } catch (UncheckedIOException failure) {
            throw problem("cannot use " + path + ": " + failure.getCause());
        } catch (IOException failure) {
            throw problem("cannot use " + path + ": " + failure);
        }
    }

    /// The identity of the member that a directory belongs to. `founders` are the initial members
    /// of the cluster, with their peer URLs; empty for a member that was added later.
    public record Owner(long memberId, long clusterId, List<MemberAddress> founders) {
        public Owner {
            founders = List.copyOf(founders);
        }
    }

    /// Reads the marker of a directory; empty for a new one.
    public static Optional<Owner> owner(Path path) {
        Path mark = path.resolve(MARK);
        if (!Files.exists(mark)) {
            return Optional.empty();
        }
        try {
            Properties properties = read(mark);
            return Optional.of(
                    new Owner(
                            id(properties.getProperty("member-id")),
                            id(properties.getProperty("cluster-id")),
                            founders(properties)));
        } catch (IllegalArgumentException malformed) {
            throw problem(
                    mark
                            + " is damaged: put a good copy back, replace this member"
                            + " ('leme member remove' and 'invite' for 'leme up' on several"
                            + " machines, 'etcdctl member remove' and 'add' for 'leme store'), or"
                            + " restore a backup with 'leme restore' or 'leme snapshot restore'");
        }
    }

    public Path path() {
        return path;
    }

    public Path state() {
        return path.resolve(STATE);
    }

    /// Makes [#close] delete the marker, the log and the state, if none of them was there before
    /// this start. The next start may then have other flags. Must not be called once other members
    /// could reach this one, because it may have voted or acknowledged entries.
    public void discardIfNew() {
        discarded = isNew;
    }

    @Override
    public void close() {
        try (channel) {
            if (discarded && channel.isOpen()) {
                LogDirectory.delete(path);
                DurableFiles.deleteTree(state());
                Files.delete(path.resolve(MARK));
                DurableFiles.sync(path);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// @throws InvalidSettingsException when a member runs in the directory, which need not exist
    public static void requireUnused(Path path) throws IOException {
        if (Files.isWritable(path.resolve(LOCK))) {
            lock(path.toAbsolutePath().normalize()).close();
        }
    }

    /// Locks a directory that is changed before its member starts.
    ///
    /// @throws InvalidSettingsException when it is in use
    public static Closeable lockOnly(Path path) throws IOException {
        return lock(path);
    }

    private static FileChannel lock(Path path) throws IOException {
        FileChannel channel =
                FileChannel.open(
                        path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException heldHere) {
            lock = null;
        }
        if (lock == null) {
            channel.close();
            throw problem(path + " is in use by another process");
        }
        return channel;
    }

    /// Writes the marker, also into a directory that is created offline.
    public static void mark(Path path, StoreSettings settings) throws IOException {
        Properties mark = new Properties();
        mark.setProperty("member-id", Long.toHexString(settings.member().id()));
        mark.setProperty("cluster-id", Long.toHexString(settings.cluster().clusterId()));
        mark.setProperty("name", settings.member().name());
        if (!settings.added()) {
            for (MemberAddress founder : settings.cluster().members()) {
                String urls = founder.peerUrls().stream().map(URI::toString).collect(joining(" "));
                mark.setProperty(FOUNDER + Long.toHexString(founder.id()), urls);
            }
        }
        var text = new StringWriter();
        mark.store(text, null);
        DurableFiles.write(path.resolve(MARK), text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static void checkMark(Path path, StoreSettings settings) {
        Properties mark = read(path.resolve(MARK));
        String name = mark.getProperty("name");
        if (settings.member().name().equals(name)) {
            return;
        }
        // With the data of another member, this one would deny its votes and acknowledged writes.
        long id = id(mark.getProperty("member-id"));
        List<URI> own = settings.member().urls().peer();
        if (settings.cluster().members().stream().anyMatch(each -> each.name().equals(name))
                || founders(mark).stream()
                        .anyMatch(each -> each.id() != id && each.peerUrls().equals(own))) {
            throw problem(
                    "%s holds data of member %s, but --name is %s"
                            .formatted(path, name, settings.member().name()));
        }
        LOG.info("member {} is renamed to {}", name, settings.member().name());
    }

    private static Properties read(Path mark) {
        Properties properties = new Properties();
        try (var reader = Files.newBufferedReader(mark)) {
            properties.load(reader);
            return properties;
        } catch (IOException failure) {
            throw problem("cannot read " + mark + ": " + failure);
        }
    }

    private static List<MemberAddress> founders(Properties mark) {
        return mark.stringPropertyNames().stream()
                .filter(key -> key.startsWith(FOUNDER))
                .map(key ->
                        new MemberAddress(
                                id(key.substring(FOUNDER.length())),
                                "",
                                Stream.of(mark.getProperty(key).split(" "))
                                        .map(URI::create)
                                        .toList()))
                .sorted(Comparator.comparing(MemberAddress::id, Long::compareUnsigned))
                .toList();
    }

    private static long id(String hex) {
        return Long.parseUnsignedLong(hex, 16);
    }

    private static InvalidSettingsException problem(String what) {
        return new InvalidSettingsException("--data-dir: " + what);
    }
}
