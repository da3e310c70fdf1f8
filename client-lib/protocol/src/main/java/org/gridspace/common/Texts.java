package org.gridspace.common;

/** Prepares text for messages and shell commands. Stateless. */
public final class Texts {
    private Texts() {}

    /**
     * Truncates and sanitizes untrusted text for one line of a terminal or log. Tabs become spaces; other control
     * characters, format characters and line separators become {@code ?}.
     */
    public static String cleaned(String text, int maxLength) {
        return cleaned(text, maxLength, false);
    }

    /** Sanitizes text like {@link #cleaned(String, int)}, but keeps line feeds. */
    public static String cleanedLines(String text, int maxLength) {
        return cleaned(text, maxLength, true);
    }

    private static String cleaned(String text, int maxLength, boolean lines) {
        int length = Math.min(text.length(), maxLength);
        char[] replaced = null;
        for (int i = 0; i < length; i++) {
            char c = text.charAt(i);
            if (!isHarmless(c) && !(lines && c == '\n')) {
                replaced = replaced == null ? text.substring(0, length).toCharArray() : replaced;
                replaced[i] = c == '\t' ? ' ' : '?';
            }
        }
        return replaced == null ? text.substring(0, length) : new String(replaced);
    }

    /**
     * Rejects control characters, which can control a terminal, and format characters, which can reverse the text
     * direction.
     */
    private static boolean isHarmless(char c) {
        int type = Character.getType(c);
        return type != Character.CONTROL
                && type != Character.FORMAT
                && type != Character.LINE_SEPARATOR
                && type != Character.PARAGRAPH_SEPARATOR;
    }

    /** Returns at most the given number of characters. Marks a cut with "…", and splits no surrogate pair. */
    public static String shortened(String text, int length) {
        return text.length() <= length ? text : text.substring(0, text.offsetByCodePoints(length, -1)) + "…";
    }

    /** Returns text that a POSIX shell reads as exactly the given word, with quotes only if necessary. */
    public static String shellWord(String word) {
        return word.matches("[\\w%+,./:@-][\\w%+,./:=@-]*") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
