/// Everything that a gRPC call of any service may pass: interceptors, credentials, and the way in
/// which results and errors are sent.
///
/// Interceptors identify the caller and its author, and refuse calls that the member must not
/// serve: without a permission, on a learner, without a leader. Errors of the store become gRPC
/// statuses in one place, with etcd's codes and texts. Calls that have to wait run on virtual
/// threads of their own; a call between two services of the member goes through an in-process
/// server.
@NullMarked
package io.leme.store.rpc.call;

import org.jspecify.annotations.NullMarked;
