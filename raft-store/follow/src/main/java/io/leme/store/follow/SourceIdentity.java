package io.leme.store.follow;

import io.leme.store.command.SourceNotes.Sighting;
import io.leme.store.config.SocketUrl;
import io.leme.store.follow.FollowException.Diverged;
import io.leme.wire.rpc.MemberListResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.StatusResponse;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tells the source from whatever else answers at its URLs, with a few small reads. An equal
/// cluster id proves nothing, because etcd derives it from its flags.
record SourceIdentity(Replica replica) {
    private static final int MAX_URLS = 32;
    private static final Pattern LOCAL_HOST =
            Pattern.compile("localhost|127\\..*|0\\.0\\.0\\.0|\\[?::1?]?");

    /// 0 if it is not known.
    long clusterId() {
        long id = replica.state().source().clusterId();
        return id != 0 ? id : replica.notes().sighting().clusterId();
    }

    boolean hasClusterId(ResponseHeader header) {
        return clusterId() == 0 || clusterId() == header.getClusterId();
    }

    /// Those of the flag, and then those of the source's member list.
    List<URI> urls() {
        return Stream.concat(
                        replica.settings.endpoints().stream(),
                        usable(replica.notes().sighting().memberUrls()))
                .distinct()
                .toList();
    }

    /// Leaves out URLs that mean another machine's loopback, or would show credentials without TLS.
    private Stream<URI> usable(List<String> advertised) {
        List<SocketUrl> given = replica.settings.endpoints().stream().map(SocketUrl::new).toList();
        return advertised.stream()
                .flatMap(text -> SocketUrl.endpoint(text, false).stream())
                .map(SocketUrl::new)
                .filter(url -> url.isSecure() || !given.stream().allMatch(SocketUrl::isSecure))
                .filter(url -> !isLocal(url) || given.stream().anyMatch(SourceIdentity::isLocal))
                .map(SocketUrl::url);
    }

    private static boolean isLocal(SocketUrl url) {
        return url.unixPath().isPresent() || LOCAL_HOST.matcher(url.host()).matches();
    }

    Sighting sight(SourceMember source) {
        List<String> urls = urlsOf(source.members());
        StatusResponse status = source.status();
        ResponseHeader header = source.header();
        return new Sighting(
                header.getClusterId(),
                urls,
                status.getRaftTerm(),
                status.getRaftIndex(),
                header.getRevision());
    }

    /// Notes a sighting of the copy's history, if it adds enough to be worth a log entry.
    void remember(Sighting now) {
        replica.note(notes -> {
            Sighting last = notes.sighting();
            boolean isNews =
                    !now.memberUrls().equals(last.memberUrls())
                            || now.raftTerm() > last.raftTerm()
                            || now.raftIndex() > last.raftIndex() + last.raftIndex() / 16;
            return isNews ? notes.withSighting(now) : notes;
        });
    }

    private static List<String> urlsOf(MemberListResponse list) {
        return list.getMembersList().stream()
                .flatMap(member -> member.getClientURLsList().stream())
                .distinct()
                .sorted()
                .limit(MAX_URLS)
                .toList();
    }

    boolean isBeforeLast(Sighting now) {
        Sighting last = replica.notes().sighting();
        return now.raftTerm() < last.raftTerm() || now.raftIndex() < last.raftIndex();
    }

    /// Whether its Raft log has begun anew since the last sighting, as after a wipe or a restore.
    boolean hasNewLog(SourceMember source) {
        Sighting last = replica.notes().sighting();
        long revisions = source.header().getRevision() - last.revision();
        StatusResponse status = source.status();
        long entries = status.getRaftIndex() - last.raftIndex();
        // etcd needs an entry for each revision. A Leme does not.
        return last.clusterId() != 0
                && (status.getRaftTerm() < last.raftTerm()
                        || entries < 0
                        || (entries < revisions && !source.followStatus().hasHeader()));
    }

    /// Refuses a member that has left the others, as with `--force-new-cluster`.
    void requireNoSplit(SourceMember source) {
        List<String> known = replica.notes().sighting().memberUrls();
        List<String> lost = missing(known, source.members());
        List<URI> others =
                replica.askEach(
                        usable(lost).toList(),
                        other ->
                                Optional.of(other.members())
                                        .filter(list ->
                                                hasClusterId(list.getHeader())
                                                        && missing(known, list).size()
                                                                < lost.size())
                                        .map(_ -> other.endpoint()));
        if (!others.isEmpty()) {
            throw new FollowException(
                    "it has left the source, which still runs at " + others.getFirst());
        }
    }

    /// Nothing for a grpc-proxy that lists itself, which it does without a header.
    private static List<String> missing(List<String> known, MemberListResponse list) {
        List<String> listed = list.getHeader().getClusterId() == 0 ? known : urlsOf(list);
        return known.stream().filter(url -> !listed.contains(url)).toList();
    }

    /// @throws Diverged unless it has the id of the source and the latest events of the copy
    void requireLatestEvents(SourceMember source) {
        if (!hasClusterId(source.header())) {
            throw new Diverged("the source has another cluster id, so it was wiped or restored");
        }
        new KeyComparison(replica, source).compareLatestEvents();
    }

    /// False for another history, and for a compacted one once any URL has given reason for doubt.
    boolean mayBeSource(SourceMember source) {
        return !isOtherHistory(source, replica.notes().otherHistory());
    }

    /// Whether its own responses show another history, which a compaction alone does not.
    boolean isOtherHistory(SourceMember source) {
        return isOtherHistory(source, false);
    }

    private boolean isOtherHistory(SourceMember source, boolean doubted) {
        try {
            requireLatestEvents(source);
            return false;
        } catch (FollowException.Compacted _) {
            return doubted || hasNewLog(source);
        } catch (Diverged _) {
            return true;
        }
    }
}
