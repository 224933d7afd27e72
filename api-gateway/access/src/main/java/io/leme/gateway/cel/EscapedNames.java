package io.leme.gateway.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authn.AccessExpression;
import io.leme.gateway.authn.AccessRuleException;
import io.leme.gateway.cel.schema.FieldNameEscaping;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Lets an expression reach claims by escaped names, such as `claims.kubernetes__dot__io`, as in
/// kube-apiserver. It sees a copy of its variable in which such fields have both names.
///
/// @param names the escaped names in the expression
public record EscapedNames(AccessExpression expression, List<String> names)
        implements AccessExpression {
    private static final Pattern WORD = Pattern.compile("\\w+");

    /// @param text from which the expression was compiled
    public static AccessExpression in(String text, AccessExpression expression) {
        List<String> names =
                WORD.matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .filter(word -> !FieldNameEscaping.unescaped(word).equals(word))
                        .toList();
        return names.isEmpty() ? expression : new EscapedNames(expression, names);
    }

    @Override
    public JsonNode evaluate(JsonNode variable) throws AccessRuleException {
        JsonNode copy = variable.deepCopy();
        addNames(copy);
        return expression.evaluate(copy);
    }

    private void addNames(JsonNode node) {
        node.forEach(this::addNames);
        if (node instanceof ObjectNode object) {
            for (String name : names) {
                JsonNode value = object.get(FieldNameEscaping.unescaped(name));
                if (value == null) {
                    object.remove(name);
                } else {
                    object.set(name, value);
                }
            }
        }
    }
}
