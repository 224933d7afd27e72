/// The handler chain: filters that run before and after the handler of a request.
///
/// [io.leme.gateway.http.filter.HandlerChain] lists them in the order of execution, which is that
/// of kube-apiserver: 401 comes before 403, and 403 before 404, so that responses don't reveal what
/// exists to callers without access. Exceptions of later filters and handlers become a Status in
/// [ErrorFilter]. [BrowserHeaders] and [FrontProxyHandler] wrap the whole chain if they are
/// configured.
@NullMarked
package io.leme.gateway.http.filter;

import org.jspecify.annotations.NullMarked;
