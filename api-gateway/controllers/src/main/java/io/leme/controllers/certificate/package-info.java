/// The controllers that hand out credentials: they approve, sign and delete certificate signing
/// requests, sign `cluster-info` with bootstrap tokens, fill the Secrets of service accounts, and
/// create the objects that `kubeadm join` reads and the add-ons of real nodes.
///
/// Certificates and tokens expire by wall time, because programs outside the cluster check them.
@NullMarked
package io.leme.controllers.certificate;

import org.jspecify.annotations.NullMarked;
