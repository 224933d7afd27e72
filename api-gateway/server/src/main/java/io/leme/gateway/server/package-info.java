/// Assembles the gateway: the only package that creates its components and connects them.
///
/// [GatewayServer] opens the port first and answers health checks. [ApiWiring] then runs four
/// stages. Each takes the records of the earlier ones, so that no other order compiles:
///
/// 1. [StorageStage] waits until the store accepts writes, and puts the caches in front of it.
/// 2. [AccessStage] builds authentication, authorization and admission.
/// 3. [RegistryStage] serves the built-in kinds, and creates the system objects.
/// 4. [ControllerStage] starts the controllers, and opens admission once its rules are read.
///
/// Then the full handler chain replaces the first one. [DeferredCatalog] is the only reference to a
/// later stage. Components are closed in reverse order.
@NullMarked
package io.leme.gateway.server;

import org.jspecify.annotations.NullMarked;
