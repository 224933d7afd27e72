/// Parses request lines and headers into values; performs no I/O.
///
/// [RequestInfoParser] parses the path and method as kube-apiserver does. [NegotiatedMediaType]
/// negotiates the encoding and representation of the response from the `Accept` header. Requests
/// are parsed before the caller is authenticated, and never by their body. Invalid input raises an
/// `ApiException` with the reason BadRequest or NotAcceptable.
@NullMarked
package io.leme.gateway.http.request;

import org.jspecify.annotations.NullMarked;
