package io.leme.gateway.cel.library;

import static dev.cel.common.types.SimpleType.STRING;
import static io.leme.gateway.cel.library.LibraryFunction.member;
import static io.leme.gateway.cel.library.OperandType.INTEGER;
import static io.leme.gateway.cel.library.OperandType.TEXT;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import java.util.ArrayList;
import java.util.List;

/// Kubernetes' regex library: `find` and `findAll`, with Go's regular expressions.
final class RegexFunctions {
    private static final CelType TEXTS = ListType.create(STRING);

    private RegexFunctions() {}

    static List<LibraryFunction> all() {
        return List.of(
                member(TEXT, "find", TEXT, STRING, RegexFunctions::find),
                member(TEXT, "findAll", TEXT, TEXTS, (text, regex) -> findAll(text, regex, -1)),
                member(TEXT, "findAll", TEXT, INTEGER, TEXTS, RegexFunctions::findAll));
    }

    private static Pattern compiled(String pattern) {
        try {
            return Pattern.compile(pattern);
        } catch (PatternSyntaxException wrong) {
            throw new CallFailedException("Illegal regex: " + wrong.getMessage());
        }
    }

    private static String find(String text, String pattern) {
        Matcher matcher = compiled(pattern).matcher(text);
        return matcher.find() ? matcher.group() : "";
    }

    /// @param most maximum number of matches; negative for all
    private static List<String> findAll(String text, String pattern, long most) {
        List<String> found = new ArrayList<>();
        Matcher matcher = compiled(pattern).matcher(text);
        while ((most < 0 || found.size() < most) && matcher.find()) {
            found.add(matcher.group());
        }
        return found;
    }
}
