/// Keeps the number of pods of each ReplicaSet and ReplicationController. The two kinds differ only
/// in the form of their selector and in one field of their status, so "set" means either.
@NullMarked
package io.leme.controllers.replicaset;

import org.jspecify.annotations.NullMarked;
