package io.leme.gateway.cel.library;

import com.google.errorprone.annotations.Immutable;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelFunctionOverload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A function that expressions can call.
///
/// @param declaration for the type checker
/// @param bindings implementations, one for each overload
record LibraryFunction(CelFunctionDecl declaration, List<CelFunctionBinding> bindings) {
    /// `name(argument)`.
    static <A> LibraryFunction global(
            String name,
            OperandType<A> argument,
            CelType result,
            CelFunctionOverload.Unary<A> body) {
        String overload = name + "_" + argument.name();
        return of(
                name,
                CelOverloadDecl.newGlobalOverload(overload, result, argument.type()),
                CelFunctionBinding.from(overload, argument.valueClass(), body));
    }

    /// `target.name()`.
    static <A> LibraryFunction member(
            OperandType<A> target, String name, CelType result, CelFunctionOverload.Unary<A> body) {
        String overload = target.name() + "_" + name;
        return of(
                name,
                CelOverloadDecl.newMemberOverload(overload, result, target.type()),
                CelFunctionBinding.from(overload, target.valueClass(), body));
    }

    /// `target.name(argument)`.
    static <A, B> LibraryFunction member(
            OperandType<A> target,
            String name,
            OperandType<B> argument,
            CelType result,
            CelFunctionOverload.Binary<A, B> body) {
        String overload = target.name() + "_" + name + "_" + argument.name();
        return of(
                name,
                CelOverloadDecl.newMemberOverload(overload, result, target.type(), argument.type()),
                CelFunctionBinding.from(
                        overload, target.valueClass(), argument.valueClass(), body));
    }

    /// A function of three arguments.
    @Immutable
    interface Ternary<A, B, C> {
        Object apply(A target, B first, C second);
    }

    /// `target.name(first, second)`.
    @SuppressWarnings("unchecked") // The overload is chosen by the types of its arguments.
    static <A, B, C> LibraryFunction member(
            OperandType<A> target,
            String name,
            OperandType<B> first,
            OperandType<C> second,
            CelType result,
            Ternary<A, B, C> body) {
        String overload = target.name() + "_" + name + "_" + first.name() + "_" + second.name();
        return of(
                name,
                CelOverloadDecl.newMemberOverload(
                        overload, result, target.type(), first.type(), second.type()),
                CelFunctionBinding.from(
                        overload,
                        List.of(target.valueClass(), first.valueClass(), second.valueClass()),
                        arguments ->
                                body.apply((A) arguments[0], (B) arguments[1], (C) arguments[2])));
    }

    static LibraryFunction of(String name, CelOverloadDecl overload, CelFunctionBinding binding) {
        return new LibraryFunction(
                CelFunctionDecl.newFunctionDeclaration(name, overload), List.of(binding));
    }

    /// Merges functions of the same name into one with all overloads.
    static List<LibraryFunction> mergeOverloads(List<LibraryFunction> functions) {
        Map<String, LibraryFunction> byName = new LinkedHashMap<>();
        functions.forEach(
                each -> byName.merge(each.declaration().name(), each, LibraryFunction::with));
        return List.copyOf(byName.values());
    }

    private LibraryFunction with(LibraryFunction other) {
        List<CelOverloadDecl> overloads = new ArrayList<>(declaration.overloads());
        overloads.addAll(other.declaration.overloads());
        List<CelFunctionBinding> all = new ArrayList<>(bindings);
        all.addAll(other.bindings);
        return new LibraryFunction(
                CelFunctionDecl.newFunctionDeclaration(declaration.name(), overloads), all);
    }
}
