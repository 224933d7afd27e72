/// Publishes the addresses behind each Service: EndpointSlices and Endpoints for a service with a
/// selector, and EndpointSlices that mirror the Endpoints of a service without one.
///
/// A backend is a pod that a service selects, that has an address, and that has not ended.
@NullMarked
package io.leme.controllers.endpoint;

import org.jspecify.annotations.NullMarked;
