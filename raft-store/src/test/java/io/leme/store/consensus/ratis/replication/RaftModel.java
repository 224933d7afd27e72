package io.leme.store.consensus.ratis.replication;

import io.leme.store.consensus.LogPosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/// All states that three members of Raft can reach in four terms, with flush notices.
///
/// A log is a string with the term of each entry as a digit; its first entry has the index 1. A
/// leader sends entries before they are on its disk, and loses them in a crash. Every message that
/// a leader may have sent can arrive at any later time, any number of times, or never.
final class RaftModel {
    private static final int MEMBERS = 3;
    private static final int TERMS = 4;

    private final int maxEntries;
    private final Notices notices;
    private final BiFunction<Member, LogPosition, LogPosition> rule;
    private int longestCommit;

    /// When a leader sends a flush notice.
    enum Notices {
        AFTER_FLUSH,
        AFTER_APPEND
    }

    enum Role {
        FOLLOWER,
        LEADER,
        /// The leader of its term, after a crash.
        RESTARTED_LEADER
    }

    record Member(int term, Role role, String log, int flushed, LogPosition acknowledged) {
        Member restarted() {
            Role next = role == Role.FOLLOWER ? role : Role.RESTARTED_LEADER;
            return new Member(term, next, log.substring(0, flushed), flushed, LogPosition.NONE);
        }
    }

    /// @param log the longest that the leader of the term has had
    /// @param noticed its last flush notice
    /// @param committed the most that a follower has committed by these notices
    record Term(boolean hasLeader, String log, int noticed, int committed) {}

    record State(List<Member> members, List<Term> terms) {
        State with(int place, Member member) {
            return new State(replace(members, place, member), terms);
        }

        State with(int number, Term term) {
            return new State(members, replace(terms, number, term));
        }
    }

    /// @param rule the entry that a follower commits on a notice, if it has that entry
    RaftModel(int maxEntries, Notices notices, BiFunction<Member, LogPosition, LogPosition> rule) {
        this.maxEntries = maxEntries;
        this.notices = notices;
        this.rule = rule;
    }

    /// A state in which a leader lacks an entry that was committed in an earlier term.
    Optional<State> findViolation() {
        var first =
                new State(
                        Collections.nCopies(
                                MEMBERS, new Member(0, Role.FOLLOWER, "", 0, LogPosition.NONE)),
                        Collections.nCopies(TERMS + 1, new Term(false, "", 0, 0)));
        Set<State> seen = new HashSet<>(Set.of(first));
        var open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            State state = open.remove();
            if (losesCommit(state.terms)) {
                return Optional.of(state);
            }
            steps(
                    state,
                    reached -> {
                        State next = sorted(commit(reached));
                        if (seen.add(next)) {
                            open.add(next);
                        }
                    });
        }
        return Optional.empty();
    }

    /// The most entries that a follower has committed in any state.
    int longestCommit() {
        return longestCommit;
    }

    private static boolean losesCommit(List<Term> terms) {
        for (int number = 1; number < TERMS; number++) {
            Term term = terms.get(number);
            String committed = term.log.substring(0, term.committed);
            if (terms.subList(number + 1, TERMS + 1).stream()
                    .anyMatch(later -> later.hasLeader && !later.log.startsWith(committed))) {
                return true;
            }
        }
        return false;
    }

    private void steps(State state, Consumer<State> next) {
        for (int place = 0; place < MEMBERS; place++) {
            Member member = state.members.get(place);
            next.accept(state.with(place, member.restarted()));
            if (member.role == Role.LEADER) {
                next.accept(write(state, place, member.log, member.log.length()));
                if (member.log.length() < maxEntries) {
                    next.accept(write(state, place, member.log + member.term, member.flushed));
                }
            }
            for (int voter = 0; voter < MEMBERS; voter++) {
                elect(state, place, voter).ifPresent(next);
            }
            int first = member.role == Role.FOLLOWER ? member.term : member.term + 1;
            for (int term = first; term <= TERMS; term++) {
                for (int length = 1; length <= state.terms.get(term).log.length(); length++) {
                    next.accept(receive(state, place, term, length));
                }
            }
        }
    }

    /// A leader appends or flushes.
    private State write(State state, int place, String log, int flushed) {
        int number = state.members.get(place).term;
        int noticed = notices == Notices.AFTER_FLUSH ? flushed : log.length();
        return state.with(place, new Member(number, Role.LEADER, log, flushed, LogPosition.NONE))
                .with(number, new Term(true, log, noticed, state.terms.get(number).committed));
    }

    private static Optional<State> elect(State state, int place, int voterPlace) {
        Member candidate = state.members.get(place);
        Member voter = state.members.get(voterPlace);
        int term = Math.max(candidate.term, voter.term) + 1;
        if (place == voterPlace || term > TERMS || rank(candidate.log) < rank(voter.log)) {
            return Optional.empty();
        }
        return Optional.of(
                state.with(
                                place,
                                new Member(
                                        term,
                                        Role.LEADER,
                                        candidate.log,
                                        candidate.flushed,
                                        LogPosition.NONE))
                        .with(
                                voterPlace,
                                new Member(
                                        term,
                                        Role.FOLLOWER,
                                        voter.log,
                                        voter.flushed,
                                        voter.acknowledged))
                        .with(term, new Term(true, candidate.log, 0, 0)));
    }

    /// Orders logs by their last term, then by their length.
    private static int rank(String log) {
        return log.isEmpty() ? 0 : 100 * termAt(log, log.length()) + log.length();
    }

    /// A member takes the first entries of a term's leader, flushes and acknowledges them.
    private static State receive(State state, int place, int term, int length) {
        String own = state.members.get(place).log;
        String sent = state.terms.get(term).log.substring(0, length);
        String log = own.startsWith(sent) ? own : sent;
        return state.with(
                place,
                new Member(term, Role.FOLLOWER, log, log.length(), new LogPosition(term, length)));
    }

    /// Every follower commits all that any notice allows.
    private State commit(State reached) {
        State state = reached;
        for (Member follower : reached.members) {
            for (int number = 1; number <= TERMS && follower.role == Role.FOLLOWER; number++) {
                Term term = state.terms.get(number);
                int index =
                        (int) rule.apply(follower, new LogPosition(number, term.noticed)).index();
                if (index > term.committed
                        && index <= follower.log.length()
                        && termAt(follower.log, index) == number) {
                    longestCommit = Math.max(longestCommit, index);
                    state = state.with(number, new Term(true, term.log, term.noticed, index));
                }
            }
        }
        return state;
    }

    private static int termAt(String log, int index) {
        return log.charAt(index - 1) - '0';
    }

    /// Members are interchangeable, so one order of them stands for all.
    private static State sorted(State state) {
        List<Member> members = new ArrayList<>(state.members);
        members.sort(Comparator.comparingInt(Member::hashCode));
        return new State(members, state.terms);
    }

    private static <T> List<T> replace(List<T> list, int place, T element) {
        List<T> changed = new ArrayList<>(list);
        changed.set(place, element);
        return changed;
    }
}
