/// Health checks, metrics and the version of the server.
///
/// *Live* means that a restart would not help; *ready* means that requests will be served. Health
/// checks need no credentials, so their responses name the failed check but not the reason, which
/// is logged.
@NullMarked
package io.leme.gateway.http.probe;

import org.jspecify.annotations.NullMarked;
