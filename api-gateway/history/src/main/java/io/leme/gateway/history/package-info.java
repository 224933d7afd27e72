/// The API group `history.leme.io`: the objects at a past moment, their changes, and comparisons.
/// It keeps nothing itself, and reads the history that the main store has not compacted.
///
/// A *moment* is a revision of that store, named by its number, by a time, `now` or `oldest`.
///
/// A user can read past versions only of objects that they may read now. Every object passes
/// [ReadRights], which asks the gateway's authorizer about its ordinary resource. No response of
/// the group reaches an audit log, since a policy that protects secrets names only their own
/// resource.
///
/// The server adds the resources of [HistoryGroup] to its catalog, and puts [HistoryHandler] in
/// front of its routes.
@NullMarked
package io.leme.gateway.history;

import org.jspecify.annotations.NullMarked;
