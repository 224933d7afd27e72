/// Custom resources: CustomResourceDefinitions and the resources that they define.
///
/// Custom kinds enter the resource catalog as built-in ones do, with a strategy and a store. A
/// definition has versions, one of which is the storage version; objects are converted between it
/// and the served versions. All reads and writes pass `CustomResourceCodec`.
///
/// A definition whose names are free is served as soon as the watch on definitions has reported it,
/// in this gateway and in all others, and then marked as established. A terminating definition is
/// served until its objects are deleted, and is removed then. It admits no new ones: a create
/// succeeds only if the store still has the definition that admitted it.
@NullMarked
package io.leme.gateway.kind.custom;

import org.jspecify.annotations.NullMarked;
