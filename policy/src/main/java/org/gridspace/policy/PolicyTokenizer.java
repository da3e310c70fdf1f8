package org.gridspace.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.gridspace.common.Texts;

/**
 * Splits a policy file into words, quoted strings and symbols. Confined to one parser.
 *
 * <p>Both line comments ({@code //}) and block comments are supported. A line ends with a line feed, a carriage return
 * or both, exactly as in the JDK's parser; otherwise a comment could hide a grant from one of the two parsers.
 *
 * <p>After an error, the tokenizer records the problem and returns the token that was probably intended, so that
 * parsing can continue.
 */
final class PolicyTokenizer {
    enum Kind {
        WORD,
        STRING,
        SIGN,
        /** A character that is not allowed outside strings. */
        STRANGE,
        /** The end of a line inside an unterminated string, which has consumed the rest of that line. */
        CUT,
        END
    }

    /**
     * One token of a policy file.
     *
     * @param wrong the problems found inside a string, which make its value unreliable
     */
    record Token(Kind kind, String text, PolicyFilePosition at, List<PolicyProblem> wrong) {
        Token(Kind kind, String text, PolicyFilePosition at) {
            this(kind, text, at, List.of());
        }

        boolean isWord(String keyword) {
            return kind == Kind.WORD && text.equalsIgnoreCase(keyword);
        }

        boolean isSymbol(String symbol) {
            return kind == Kind.SIGN && text.equals(symbol) || kind == Kind.CUT && SWALLOWED_SYMBOLS.contains(symbol);
        }

        String shown() {
            String start = Texts.shortened(text, MAX_SHOWN_LENGTH);
            return switch (kind) {
                case END -> "the end of the file";
                case STRING -> "\"" + start + "\"";
                case WORD, SIGN, STRANGE -> "'" + start + "'";
                case CUT -> "the end of the line";
            };
        }
    }

    private static final int MAX_SHOWN_LENGTH = 60;

    /** Symbols that an unterminated string is assumed to have consumed. */
    private static final Set<String> SWALLOWED_SYMBOLS = Set.of(";", "{");

    /** Single quotes and the typographic quotes that word processors insert. */
    private static final String WRONG_QUOTES = "'\u2018\u2019\u201a\u201c\u201d\u201e\u00ab\u00bb";

    private final ProblemCollector problems;
    private final String text;
    private final List<PolicyProblem> wrong = new ArrayList<>();
    private boolean cut;
    private boolean muted;
    private boolean endsInComment;
    private int next;
    private int line = 1;
    private int column = 1;

    PolicyTokenizer(ProblemCollector problems, String text) {
        this.problems = problems;
        this.text = text;
    }

    /** Sets whether problems are suppressed because the parser is skipping input. */
    void mute(boolean isSkipping) {
        muted = isSkipping;
    }

    /** Returns whether the text ends inside an unterminated comment. */
    boolean endsInComment() {
        return endsInComment;
    }

    Token next() {
        PolicyFilePosition end = new PolicyFilePosition(line, column);
        if (cut) {
            cut = false;
            return new Token(Kind.CUT, "", end);
        }
        skipBlanksAndComments();
        PolicyFilePosition at = new PolicyFilePosition(line, column);
        if (next >= text.length()) {
            return new Token(Kind.END, "", at);
        }
        char c = text.charAt(next);
        if (c == '"') {
            wrong.clear();
            return new Token(Kind.STRING, string(at), at, List.copyOf(wrong));
        }
        if (WRONG_QUOTES.indexOf(c) >= 0) {
            return wronglyQuoted(at);
        }
        if ("{};,".indexOf(c) >= 0) {
            advance();
            return new Token(Kind.SIGN, String.valueOf(c), at);
        }
        if (!isWordPart(c)) {
            advance();
            return new Token(Kind.STRANGE, shown(c), at);
        }
        int start = next;
        while (next < text.length() && isWordPart(text.charAt(next))) {
            advance();
        }
        return new Token(Kind.WORD, text.substring(start, next), at);
    }

    private void note(PolicyFilePosition at, String problem) {
        if (!muted) {
            problems.note(at, problem);
        }
    }

    private void noteInString(PolicyFilePosition at, String problem) {
        note(at, problem);
        wrong.add(new PolicyProblem(problems.file(), at.line(), at.column(), problem));
    }

    /**
     * Reports a wrong quote character and returns the string up to the next quote on the line, or an empty string if
     * there is none.
     */
    private Token wronglyQuoted(PolicyFilePosition at) {
        note(
                at,
                "strings must use double quotes, not " + (text.charAt(next) == '\'' ? "single" : "typographic")
                        + " quotes");
        advance();
        int start = next;
        int end = next;
        while (end < text.length() && !isLineEnd(text.charAt(end))) {
            if (WRONG_QUOTES.indexOf(text.charAt(end)) >= 0 || text.charAt(end) == '"') {
                while (next <= end) {
                    advance();
                }
                return new Token(Kind.STRING, text.substring(start, end), at);
            }
            end++;
        }
        return new Token(Kind.STRING, "", at);
    }

    private static boolean isWordPart(char c) {
        return Character.isJavaIdentifierPart(c) && !Character.isIdentifierIgnorable(c) || c == '.';
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\f' || isLineEnd(c);
    }

    private static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r';
    }

    private static String shown(char c) {
        return c > ' ' && c < 0x7f ? "'" + c + "'" : String.format(Locale.ROOT, "U+%04X", (int) c);
    }

    private void skipBlanksAndComments() {
        while (next < text.length()) {
            if (isBlank(text.charAt(next))) {
                advance();
            } else if (text.startsWith("//", next)) {
                while (next < text.length() && !isLineEnd(text.charAt(next))) {
                    advance();
                }
            } else if (text.startsWith("/*", next)) {
                skipBlockComment();
            } else {
                return;
            }
        }
    }

    private void skipBlockComment() {
        PolicyFilePosition at = new PolicyFilePosition(line, column);
        int end = text.indexOf("*/", next + 2);
        if (end < 0) {
            note(at, "unterminated comment");
            endsInComment = true;
        }
        while (next < (end < 0 ? text.length() : end + 2)) {
            advance();
        }
    }

    private String string(PolicyFilePosition at) {
        StringBuilder value = new StringBuilder();
        advance();
        while (next < text.length() && !isLineEnd(text.charAt(next))) {
            char c = advance();
            if (c == '"') {
                return value.toString();
            }
            if (c != '\\') {
                value.append(c);
            } else if (next < text.length() && !isLineEnd(text.charAt(next))) {
                value.append(escaped());
            }
        }
        noteInString(at, "unterminated string");
        cut = true;
        return value.toString();
    }

    private char escaped() {
        PolicyFilePosition at = new PolicyFilePosition(line, column);
        char c = advance();
        if (c == 'n') {
            return '\n';
        } else if (c == 't') {
            return '\t';
        }
        if (c != '\\' && c != '"') {
            noteInString(at, "unknown escape " + shown(c) + " after \\: the valid escapes are \\n \\t \\\\ \\\"");
        }
        return c;
    }

    private char advance() {
        char c = text.charAt(next++);
        if (c == '\n' || c == '\r' && (next == text.length() || text.charAt(next) != '\n')) {
            line++;
            column = 1;
        } else {
            column++;
        }
        return c;
    }
}
