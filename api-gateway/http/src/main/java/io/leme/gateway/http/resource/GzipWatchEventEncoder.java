package io.leme.gateway.http.resource;

import io.leme.gateway.http.GzipMember;
import io.leme.gateway.http.Message;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.meta.status.ApiStatus;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/// Compresses a watch list as kube-apiserver does: a stream of gzip members, each of which can be
/// read at once. The initial events of a write share a member, because neighbours are much alike. A
/// later event is a member of its own, which all watchers share.
///
/// Threads: the one that writes the watch.
final class GzipWatchEventEncoder implements WatchEventEncoder {
    private final WatchEventEncoder plain;
    private final Map<WatchSignal.ChangeType, RecentEncodings> recent =
            new EnumMap<>(WatchSignal.ChangeType.class);
    private boolean initial = true;

    /// Whether the write in preparation began among the initial events.
    private boolean joined = true;

    /// @param members compressed events of a type, in the form of `plain`
    GzipWatchEventEncoder(
            WatchEventEncoder plain, Function<WatchSignal.ChangeType, RecentEncodings> members) {
        this.plain = plain;
        for (WatchSignal.ChangeType type : WatchSignal.ChangeType.values()) {
            recent.put(type, members.apply(type));
        }
    }

    @Override
    public Message changed(WatchSignal.Changed changed) {
        if (joined || !isShared()) {
            return alone(plain.changed(changed));
        }
        return Message.of(
                Objects.requireNonNull(recent.get(changed.type()))
                        .get(
                                changed.object(),
                                _ -> GzipMember.of(List.of(plain.changed(changed)))));
    }

    @Override
    public Message bookmark(WatchSignal.Bookmark bookmark) {
        initial &= !bookmark.initialEventsEnd();
        return alone(plain.bookmark(bookmark));
    }

    @Override
    public Message failed(ApiStatus status) {
        return alone(plain.failed(status));
    }

    @Override
    public void complete(List<Message> write) {
        if (joined && !write.isEmpty()) {
            Message member = Message.of(GzipMember.of(write));
            write.clear();
            write.add(member);
        }
        joined = initial;
    }

    @Override
    public boolean isShared() {
        return plain.isShared();
    }

    @Override
    public String mediaType() {
        return plain.mediaType();
    }

    private Message alone(Message event) {
        return joined ? event : Message.of(GzipMember.of(List.of(event)));
    }
}
