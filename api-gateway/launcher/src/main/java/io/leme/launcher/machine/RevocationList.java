package io.leme.launcher.machine;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The revoked client certificates, which the store keeps in one key. Nothing in it expires,
/// because a wrong clock would then bring a certificate back.
///
/// @param users by name
/// @param confirmedBy the machines that enforce this very list
record RevocationList(
        Set<String> serials, Map<String, RevokedUser> users, List<String> confirmedBy) {
    static final RevocationList EMPTY = new RevocationList(Set.of(), Map.of(), List.of());

    /// The signing time of a certificate that is not from a signing request.
    static final long NOT_REQUESTED = Long.MIN_VALUE;

    /// All certificates of a user are revoked, except those that are known to be newer.
    ///
    /// @param epochMillis of the revocation. It decides only about signing requests and other CAs,
    ///   of which there is no record.
    /// @param reissued the serials that `leme kubeconfig` has recorded since, so that their order
    ///   depends on no clock
    record RevokedUser(long epochMillis, Set<String> reissued) {}

    /// @param signedMillis when its signing request was signed, when the certificate of another CA
    ///   became valid, or [#NOT_REQUESTED]
    boolean revokes(String serial, String user, long signedMillis) {
        RevokedUser revoked = users.get(user);
        return serials.contains(serial)
                || (revoked != null
                        && signedMillis <= revoked.epochMillis()
                        && !revoked.reissued().contains(serial));
    }

    RevocationList withSerial(String serial) {
        Set<String> next = new TreeSet<>(serials);
        next.add(serial);
        return new RevocationList(next, users, List.of());
    }

    /// Each revocation of a user is later than the one before, so that [#including] can order them.
    RevocationList withUser(String user, long epochMillis) {
        long least = users.containsKey(user) ? users.get(user).epochMillis() + 1 : epochMillis;
        return with(user, new RevokedUser(Math.max(least, epochMillis), Set.of()));
    }

    /// Adds what a copy from another time has revoked.
    RevocationList including(RevocationList other) {
        Set<String> allSerials = new TreeSet<>(serials);
        allSerials.addAll(other.serials);
        Map<String, RevokedUser> allUsers = new TreeMap<>(users);
        other.users.forEach((user, entry) -> allUsers.merge(user, entry, RevocationList::later));
        return allSerials.equals(serials) && allUsers.equals(users)
                ? this
                : new RevocationList(allSerials, allUsers, List.of());
    }

    private static RevokedUser later(RevokedUser own, RevokedUser other) {
        boolean otherIsLater =
                own.epochMillis() == other.epochMillis()
                        ? other.reissued().containsAll(own.reissued())
                        : other.epochMillis() > own.epochMillis();
        return otherIsLater ? other : own;
    }

    /// Exempts a new certificate, if its user is revoked.
    ///
    /// @param expired serials that need no exemption any more
    RevocationList withIssued(String serial, String user, Collection<String> expired) {
        RevokedUser revoked = users.get(user);
        if (revoked == null) {
            return this;
        }
        Set<String> reissued = new TreeSet<>(revoked.reissued());
        expired.forEach(reissued::remove);
        reissued.add(serial);
        return with(user, new RevokedUser(revoked.epochMillis(), reissued));
    }

    RevocationList withConfirmation(String machine) {
        return new RevocationList(
                serials,
                users,
                Stream.concat(confirmedBy.stream(), Stream.of(machine)).distinct().toList());
    }

    private RevocationList with(String user, RevokedUser entry) {
        Map<String, RevokedUser> next = new TreeMap<>(users);
        next.put(user, entry);
        return new RevocationList(serials, next, List.of());
    }
}
