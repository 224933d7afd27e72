/// Requests for resources: the handlers of the verbs, and the encoding of objects, lists and watch
/// events.
///
/// Handlers parse and validate the request, and leave every decision about objects to the
/// `registry`. The JSON of a complete object is not encoded here: it is cached with the object and
/// shared by all responses.
@NullMarked
package io.leme.gateway.http.resource;

import org.jspecify.annotations.NullMarked;
