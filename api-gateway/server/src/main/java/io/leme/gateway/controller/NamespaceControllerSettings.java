package io.leme.gateway.controller;

import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.GroupVersion;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Selects the tasks that the gateway does for namespaces; the others are left to a controller
/// manager.
///
/// @param finalizesNamespaces whether to delete the content of terminating namespaces and then
///   finalize them
/// @param createsServiceAccounts whether to create their service account `default`
/// @param rootAuthorities gives the CAs that are published in each namespace; empty for none
/// @param servesNothing whether an aggregated API server is known to have no resources
/// @param emptyIn finds, by a live read, resources that have no object in a namespace
public record NamespaceControllerSettings(
        boolean finalizesNamespaces,
        boolean createsServiceAccounts,
        Optional<Supplier<AuthorityBundle>> rootAuthorities,
        Predicate<GroupVersion> servesNothing,
        Function<String, Predicate<Resource>> emptyIn) {}
