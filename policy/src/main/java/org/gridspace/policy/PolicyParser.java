package org.gridspace.policy;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.policy.PolicyParseResult.ParsedGrant;
import org.gridspace.policy.PolicyTokenizer.Kind;
import org.gridspace.policy.PolicyTokenizer.Token;
import org.jspecify.annotations.Nullable;

/**
 * A recursive descent parser for policy files, with one token of lookahead. After a syntax error it records the problem
 * and resumes at the next permission or grant. Confined to one parse.
 */
final class PolicyParser {
    private static final String UNSIGNED = " is refused: signed code is not supported in a sandbox; remove it";

    private static final List<String> OWNER = List.of(OwnerPrincipal.class.getName(), OwnerPrincipal.SELF);

    private final ProblemCollector problems;
    private final PolicyTokenizer tokens;
    private Token token;
    private boolean isForOwner; // of the current grant
    private @Nullable PolicyFilePosition lastErrorPosition;

    PolicyParser(ProblemCollector problems, String text) {
        this.problems = problems;
        this.tokens = new PolicyTokenizer(problems, text);
        this.token = tokens.next();
    }

    PolicyParseResult draft() {
        List<ParsedGrant> grants = new ArrayList<>();
        while (token.kind() != Kind.END) {
            if (token.isWord("grant")) {
                grants.add(grant());
            } else if (token.isWord("keystore") || token.isWord("keystorePasswordURL")) {
                problems.note(token.at(), token.text() + UNSIGNED);
                skipTo(";");
                accept(";");
            } else {
                unexpected("'grant'");
                advanceAndSkipTo("");
            }
        }
        return new PolicyParseResult(problems, grants);
    }

    private ParsedGrant grant() {
        PolicyFilePosition at = token.at();
        advance();
        isForOwner = false;
        QuotedString codeBase = header();
        List<ParsedPermission> permissions = new ArrayList<>();
        while (!token.isSymbol("}")) {
            if (token.isWord("permission")) {
                ParsedPermission permission = permission();
                if (permission != null) {
                    permissions.add(permission);
                }
                continue;
            }
            unexpected("'permission' or '}'");
            if (token.kind() == Kind.END || token.isWord("grant")) {
                return new ParsedGrant(codeBase, at, permissions, isForOwner);
            }
            advanceAndSkipTo(";");
            accept(";");
        }
        advance();
        require(";");
        return new ParsedGrant(codeBase, at, permissions, isForOwner);
    }

    /** Parses the clauses between {@code grant} and its permissions, and returns the code base if there is one. */
    private @Nullable QuotedString header() {
        QuotedString codeBase = null;
        while (!token.isSymbol("{")) {
            Token clause = token;
            if (clause.isWord("signedBy")) {
                problems.note(clause.at(), "signedBy" + UNSIGNED);
                advance();
                string("the signer");
            } else if (clause.isWord("principal")) {
                if (principal().equals(OWNER)) {
                    isForOwner = true;
                } else {
                    problems.note(
                            clause.at(),
                            "principal is refused: the only one is " + OWNER.get(0) + " \"" + OWNER.get(1) + "\"");
                }
            } else if (clause.isWord("codeBase")) {
                if (codeBase != null) {
                    problems.note(clause.at(), "codeBase is given twice");
                }
                advance();
                QuotedString given = string("the code base");
                codeBase = given == null ? new QuotedString("", clause.at(), List.of()) : given;
            } else {
                unexpected("'{'");
                skipTo("{");
                accept("{");
                return codeBase;
            }
            accept(",");
        }
        advance();
        return codeBase;
    }

    /** Returns a principal's class and name. Either may be missing or a wildcard. */
    private List<String> principal() {
        List<String> words = new ArrayList<>();
        advance();
        while (token.kind() == Kind.STRING
                || token.kind() == Kind.STRANGE
                || token.kind() == Kind.WORD
                        && !token.isWord("codeBase")
                        && !token.isWord("signedBy")
                        && !token.isWord("permission")) {
            words.add((token.kind() == Kind.STRING) == words.isEmpty() ? "" : token.text()); // only the name is quoted
            advance();
        }
        return words;
    }

    private @Nullable ParsedPermission permission() {
        advance();
        Token type = token;
        if (type.kind() != Kind.WORD && type.kind() != Kind.STRING) {
            unexpected("the class of a permission");
            skipTo(";");
            accept(";");
            return null;
        }
        advance();
        QuotedString target = token.kind() == Kind.STRING ? string("the target") : null;
        QuotedString actions = null;
        if (target != null && token.isSymbol(",")) {
            advance();
            if (!token.isWord("signedBy")) {
                actions = string("the actions");
            }
        }
        accept(",");
        if (token.isWord("signedBy")) {
            problems.note(token.at(), "signedBy" + UNSIGNED);
            advance();
            string("the signer");
        }
        require(";");
        return new ParsedPermission(type.text(), type.at(), target, actions);
    }

    private @Nullable QuotedString string(String what) {
        Token string = token;
        if (string.kind() != Kind.STRING) {
            unexpected(what + " in quotes");
            return null;
        }
        advance();
        return string.wrong().isEmpty()
                ? PropertyExpander.expand(problems, string.text(), string.at())
                : new QuotedString(string.text(), string.at(), string.wrong());
    }

    private void accept(String symbol) {
        if (token.isSymbol(symbol)) {
            advance();
        }
    }

    /**
     * Consumes the required symbol. If it is missing, records a problem and recovers, because the following text may be
     * correct.
     */
    private void require(String symbol) {
        if (!token.isSymbol(symbol)) {
            unexpected("'" + symbol + "'");
            skipTo(symbol);
        }
        accept(symbol);
    }

    /** Records that the current token is unexpected, at most once per token. */
    private void unexpected(String wanted) {
        boolean isKnown = token.kind() == Kind.END && tokens.endsInComment();
        if (!isKnown && !token.at().equals(lastErrorPosition)) {
            lastErrorPosition = token.at();
            problems.note(
                    token.at(),
                    token.kind() == Kind.STRANGE
                            ? "unexpected character " + token.text()
                            : "expected " + wanted + ", found " + token.shown());
        }
    }

    private void advanceAndSkipTo(String symbol) {
        tokens.mute(true);
        advance();
        skipTo(symbol);
    }

    /** Skips to the given symbol, or to a token that clearly starts another construct. */
    private void skipTo(String symbol) {
        tokens.mute(true);
        while (token.kind() != Kind.END
                && !token.isSymbol(symbol)
                && !token.isWord("grant")
                && (symbol.isEmpty() || !token.isWord("permission") && !token.isSymbol("}"))) {
            advance();
        }
        tokens.mute(false);
    }

    private void advance() {
        token = tokens.next();
    }
}
