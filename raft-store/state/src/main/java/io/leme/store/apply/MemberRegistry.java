package io.leme.store.apply;

import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The replicated list of members.
///
/// @param members the members that were added or have published themselves. Initial members that
///   have not published themselves yet are missing.
/// @param removed the ids of all members that were ever removed
public record MemberRegistry(List<MemberRecord> members, Set<Long> removed) {
    public static final MemberRegistry EMPTY = new MemberRegistry(List.of(), Set.of());

    public MemberRegistry {
        members = List.copyOf(members);
        removed = Set.copyOf(removed);
    }

    public Optional<MemberRecord> member(long id) {
        return members.stream().filter(member -> member.id() == id).findFirst();
    }

    /// Refuses peer URLs that another member than `owner` has.
    public static void requireUnused(List<MemberRecord> members, long owner, List<String> urls) {
        if (members.stream()
                .filter(member -> member.id() != owner)
                .anyMatch(member -> member.peerUrls().stream().anyMatch(urls::contains))) {
            throw new StoreErrorException(StoreError.PEER_URL_EXISTS);
        }
    }
}
