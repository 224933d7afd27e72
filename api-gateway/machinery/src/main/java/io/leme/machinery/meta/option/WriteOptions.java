package io.leme.machinery.meta.option;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.GoText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The common options of create, update and patch.
///
/// @param dryRun whether to skip the write and do everything else
/// @param fieldManager name of the client, at most 128 printable bytes; may be empty
/// @param fieldValidation treatment of unknown and duplicate fields
/// @param force whether a server-side apply takes over the fields of other managers
public record WriteOptions(
        boolean dryRun, String fieldManager, FieldValidation fieldValidation, boolean force) {
    public static final WriteOptions DEFAULT =
            new WriteOptions(false, "", FieldValidation.WARN, false);

    private static final int MAX_MANAGER_BYTES = 128;
    private static final int ASCII_END = 0x80;
    private static final String PATCH_OPTIONS = "PatchOptions";

    /// @param optionsKind `CreateOptions` or `UpdateOptions`, for the error text
    /// @throws ApiException Invalid
    public static WriteOptions read(QueryParameters query, String optionsKind) {
        return read(query, optionsKind, new ArrayList<>());
    }

    /// Reads the options of a patch other than a server-side apply.
    ///
    /// @throws ApiException Invalid, also when `force` is present with any value
    public static WriteOptions forPatch(QueryParameters query) {
        List<FieldError> errors = new ArrayList<>();
        if (query.first("force").isPresent()) {
            errors.add(FieldError.forbidden("force", "may not be specified for non-apply patch"));
        }
        return read(query, PATCH_OPTIONS, errors);
    }

    /// Reads the options of a server-side apply, which requires a `fieldManager`.
    ///
    /// @throws ApiException Invalid
    public static WriteOptions forApply(QueryParameters query) {
        List<FieldError> errors = new ArrayList<>();
        if (query.text("fieldManager").isEmpty()) {
            errors.add(FieldError.required("fieldManager", "is required for apply patch"));
        }
        return read(query, PATCH_OPTIONS, errors);
    }

    /// These options with a field manager derived from the user agent, if none was given.
    public WriteOptions managedBy(String userAgent) {
        return fieldManager.isEmpty()
                ? new WriteOptions(dryRun, managerOf(userAgent), fieldValidation, force)
                : this;
    }

    /// The object that admission webhooks receive.
    ///
    /// @param optionsKind `CreateOptions`, `UpdateOptions` or `PatchOptions`
    public ObjectNode toObject(String optionsKind) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", optionsKind).put("apiVersion", "meta.k8s.io/v1");
        if (dryRun) {
            object.putArray("dryRun").add("All");
        }
        if (force) {
            object.put("force", true);
        }
        JsonFields.putUnlessEmpty(object, "fieldManager", fieldManager);
        return object.put("fieldValidation", fieldValidation.text());
    }

    private static WriteOptions read(
            QueryParameters query, String optionsKind, List<FieldError> errors) {
        String manager = query.text("fieldManager");
        checkManager(manager, errors);
        boolean dryRun = readDryRun(query.all("dryRun"), errors);
        FieldValidation validation = FieldValidation.read(query.text("fieldValidation"), errors);
        if (!errors.isEmpty()) {
            throw ApiErrors.invalidOptions(optionsKind, errors);
        }
        return new WriteOptions(dryRun, manager, validation, query.flag("force").orElse(false));
    }

    /// Parses `dryRun`, a list of stages of which only `All` is valid. An empty text is invalid
    /// too, so that a request with an empty `dryRun` is refused instead of executed.
    static boolean readDryRun(List<String> stages, List<FieldError> errors) {
        if (!stages.stream().allMatch("All"::equals)) {
            var shown = FieldError.Verbatim.ofTexts(stages);
            errors.add(FieldError.notSupported("dryRun", shown, List.of("All")));
        }
        return !stages.isEmpty();
    }

    /// @param errors receives an error for each invalid character, and one if the name is too long
    private static void checkManager(String name, List<FieldError> errors) {
        if (name.isEmpty()) {
            return;
        }
        if (bytes(name) > MAX_MANAGER_BYTES) {
            errors.add(FieldError.tooLong("fieldManager", MAX_MANAGER_BYTES));
        }
        int position = 0;
        for (int character : name.codePoints().toArray()) {
            if (!GoText.isPrintable(character)) {
                errors.add(
                        FieldError.invalid(
                                "fieldManager",
                                name,
                                "invalid character U+%04X (at position %d)"
                                        .formatted(character, position)));
            }
            position += bytes(Character.toString(character));
        }
    }

    /// The default name: the program name of the `User-Agent`, without invalid characters.
    private static String managerOf(String userAgent) {
        StringBuilder name = new StringBuilder();
        int bytes = 0;
        for (int character : userAgent.split("/", 2)[0].codePoints().toArray()) {
            if (GoText.isPrintable(character)) {
                bytes += character < ASCII_END ? 1 : bytes(Character.toString(character));
                if (bytes > MAX_MANAGER_BYTES) {
                    break;
                }
                name.appendCodePoint(character);
            }
        }
        return name.toString();
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
