package io.leme.store.apply;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.command.MemberChange;
import io.leme.store.command.PublishMember;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The [MemberRegistry], stored in [Table#META].
///
/// Rows, version 1: key `member/` and the id in 8 bytes; the value is name, peer URLs and client
/// URLs, where each text has its length and each list its count, and an octet of 1 for a learner,
/// which may be missing. Key `removed/` and the id; the value is empty.
final class MemberTable {
    private static final Bytes MEMBER = Bytes.utf8("member/");
    private static final Bytes REMOVED = Bytes.utf8("removed/");

    private MemberTable() {}

    /// Stores the name and client URLs that a member publishes. Its peer URLs stay as they were
    /// when it was added. Ignored for a removed member.
    static void publish(IndexedBatch rows, PublishMember self) {
        MemberRegistry registry = read(rows);
        if (registry.removed().contains(self.id())) {
            return;
        }
        MemberRecord current =
                registry.member(self.id())
                        .orElse(new MemberRecord(self.id(), "", self.peerUrls(), List.of()));
        put(
                rows,
                new MemberRecord(
                        self.id(),
                        self.name(),
                        current.peerUrls(),
                        self.clientUrls(),
                        current.learner()));
    }

    /// @throws StoreErrorException when the change contradicts the current members
    static void change(IndexedBatch rows, MemberChange change) {
        MemberRegistry registry = read(rows);
        switch (change) {
            case MemberChange.Add(long id, List<String> urls, boolean learner) -> {
                if (registry.removed().contains(id) || registry.member(id).isPresent()) {
                    throw new StoreErrorException(StoreError.MEMBER_EXISTS);
                }
                MemberRegistry.requireUnused(registry.members(), id, urls);
                put(rows, new MemberRecord(id, "", urls, List.of(), learner));
            }
            case MemberChange.Remove(long id) -> {
                if (registry.removed().contains(id)) {
                    throw new StoreErrorException(StoreError.MEMBER_NOT_FOUND);
                }
                rows.delete(Table.META, MEMBER.withFixed64(id));
                rows.put(Table.META, REMOVED.withFixed64(id), Bytes.EMPTY);
            }
            case MemberChange.Update(long id, List<String> urls) -> {
                MemberRegistry.requireUnused(registry.members(), id, urls);
                MemberRecord current = member(registry, id);
                put(
                        rows,
                        new MemberRecord(
                                id, current.name(), urls, current.clientUrls(), current.learner()));
            }
            case MemberChange.Promote(long id) -> {
                MemberRecord current = member(registry, id);
                if (!current.learner()) {
                    throw new StoreErrorException(StoreError.NOT_A_LEARNER);
                }
                put(
                        rows,
                        new MemberRecord(
                                id, current.name(), current.peerUrls(), current.clientUrls()));
            }
        }
    }

    /// Deletes all current and removed members.
    static void clear(IndexedBatch rows) {
        MemberRegistry registry = read(rows);
        registry.members()
                .forEach(member -> rows.delete(Table.META, MEMBER.withFixed64(member.id())));
        registry.removed().forEach(id -> rows.delete(Table.META, REMOVED.withFixed64(id)));
    }

    /// Removes all members and `founders` but `self`, which is stored even if it was removed.
    static void keepOnly(IndexedBatch rows, MemberRecord self, Set<Long> founders) {
        MemberRegistry registry = read(rows);
        Set<Long> others = new TreeSet<>(founders);
        registry.members().forEach(member -> others.add(member.id()));
        others.remove(self.id());
        for (long other : others) {
            rows.delete(Table.META, MEMBER.withFixed64(other));
            rows.put(Table.META, REMOVED.withFixed64(other), Bytes.EMPTY);
        }
        rows.delete(Table.META, REMOVED.withFixed64(self.id()));
        put(rows, self);
    }

    private static MemberRecord member(MemberRegistry registry, long id) {
        return registry.member(id)
                .orElseThrow(() -> new StoreErrorException(StoreError.MEMBER_NOT_FOUND));
    }

    private static void put(IndexedBatch rows, MemberRecord member) {
        var row = new ArrayOutput(256);
        row.text(member.name());
        row.texts(member.peerUrls());
        row.texts(member.clientUrls());
        row.flag(member.learner());
        rows.put(Table.META, MEMBER.withFixed64(member.id()), row.toBytes());
    }

    /// Reads the registry. Members are sorted by id as unsigned numbers.
    static MemberRegistry read(Reader rows) {
        List<MemberRecord> members = new ArrayList<>();
        rows.forEachMeta(MEMBER, (key, row) -> members.add(decode(key.fixed64(), row)));
        Set<Long> removed = new HashSet<>();
        rows.forEachMeta(REMOVED, (key, _) -> removed.add(key.fixed64()));
        return new MemberRegistry(members, removed);
    }

    private static MemberRecord decode(long id, ByteInput row) {
        return new MemberRecord(
                id, row.text(), row.texts(), row.texts(), row.hasMore() && row.flag());
    }
}
