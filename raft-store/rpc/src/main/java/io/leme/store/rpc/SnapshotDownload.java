package io.leme.store.rpc;

import io.grpc.StatusRuntimeException;
import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.rpc.service.SnapshotFormatHeader;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.SnapshotResponse;
import io.leme.wire.rpc.StatusRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The client side of a snapshot: requests it from one member and writes it to a file.
public final class SnapshotDownload {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(8);

    private final Member member;

    /// The member to call, and the credentials for it.
    ///
    /// @param endpoint `http://host:port` or `unix://file`; `https` or `unixs` for TLS
    /// @param authority the CA that has to have signed the member's certificate; empty for those
    ///   that the system trusts
    public record Member(
            URI endpoint,
            Optional<Path> authority,
            Optional<KeyFiles> certificate,
            Optional<Login> account) {}

    public SnapshotDownload(Member member) {
        this.member = member;
    }

    /// A single member is not probed, so that it can be saved while its cluster has no leader.
    public static SnapshotDownload ofFirstAvailable(List<Member> members) throws IOException {
        if (members.size() == 1) {
            return new SnapshotDownload(members.getFirst());
        }
        try (var connection = MemberConnection.toFirstAvailable(members)) {
            return new SnapshotDownload(connection.member());
        }
    }

    /// Writes the snapshot: an archive, or a database if the member is an etcd. It may be
    /// incomplete: the caller has to compare its checksum.
    ///
    /// @throws IOException when the member refuses or the file cannot be written
    public void to(Path file) throws IOException {
        // A file that is left from an earlier attempt would keep its mode, and its readers.
        Files.deleteIfExists(file);
        try (FileChannel target =
                FileChannel.open(
                        file,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rw-------")))) {
            to(Channels.newOutputStream(target));
            target.force(true);
        }
    }

    /// Downloads the snapshot into a stream, and leaves that open.
    public void to(OutputStream stream) throws IOException {
        try (var connection = new MemberConnection(member)) {
            download(connection, stream);
        }
    }

    /// Whether a member runs there and takes the credentials. It need not have a leader.
    public boolean isAnswered() {
        try (var connection = new MemberConnection(member)) {
            var _ =
                    MaintenanceGrpc.newBlockingStub(connection.channel())
                            .withDeadlineAfter(PROBE_TIMEOUT)
                            .status(StatusRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException | IOException _) {
            return false;
        }
    }

    private void download(MemberConnection connection, OutputStream stream) throws IOException {
        try {
            SnapshotFormatHeader.askForArchive(connection.logIn());
            // The download has no deadline, and would wait for a hung member forever.
            var _ =
                    MaintenanceGrpc.newBlockingStub(connection.channel())
                            .withDeadlineAfter(MemberConnection.CALL_TIMEOUT)
                            .status(StatusRequest.getDefaultInstance());
            Iterator<SnapshotResponse> pieces =
                    MaintenanceGrpc.newBlockingStub(connection.channel())
                            .snapshot(SnapshotRequest.getDefaultInstance());
            while (pieces.hasNext()) {
                pieces.next().getBlob().writeTo(stream);
            }
        } catch (StatusRuntimeException refused) {
            throw connection.failure(refused);
        }
    }
}
