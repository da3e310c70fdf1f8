package org.gridspace.grid.upload;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.disk.TextFileDecoder;
import org.gridspace.travel.SecretDetector;

/** Finds the settings in a resource, and asks {@link SecretDetector} about them and about its text. Stateless. */
final class CredentialScanner {
    /** The number of bytes at the start of a file that are examined. */
    static final int MAX_BYTES = 1 << 20;

    /** Each pattern matches a name and its value, in the syntax of one family of formats. */
    private static final List<Pattern> SETTINGS = Stream.of(
                    "(?m)^[ \\t#-]{0,40}+(?:export )?([\\w.-]{1,80}+)[ \\t]*+[=:][ \\t]*+(\\S{1,999}+)[ \\t]*+$",
                    "(?<![\\w.-])([\\w.-]{1,80}+)[\"']?[ \\t]*+[=:][ \\t]*+[\"']([^\"'\\s]{1,999}+)[\"']",
                    "<([\\w.:-]{1,80}+)>\\s*+([^<\\s]{1,999}+)\\s*+</",
                    "(?:name|key)=\"([\\w.-]{1,80}+)\"(?:\\s++value=\"|\\s*+>)([^\"<\\s]{1,999}+)")
            .map(Pattern::compile)
            .toList();

    private static final Pattern PLACEHOLDER = Pattern.compile(
            "[\"']?([$@%#]?[{\\[(<?].*|(?i:null|true|false|none|changeme|changeit)|\\d{1,2}|)[\"']?[,;]?");

    /** Matches a text for users, as in {@code login.password=Password:}. */
    private static final Pattern LABEL = Pattern.compile("(\\p{Lu}[\\p{Ll}-]++|.*([^\\p{ASCII}]|\\\\u).*)[:.!?]?");

    private static final Pattern SECRET_COLUMN = Pattern.compile(
            "(?i)(^|[,;\\t])\"?[\\w ]{0,20}(password|passwd|secret|api[ _]?key)[\\w ]{0,20}\"?($|[,;\\t])");

    private CredentialScanner() {}

    /**
     * Returns whether a file appears to contain a credential.
     *
     * @param start the first {@link #MAX_BYTES} bytes of the file
     * @param isBundle whether the file holds texts for users, whose keys may well be named after credentials
     */
    static boolean finds(String path, byte[] start, boolean isBundle) throws IOException {
        if (SecretDetector.isKey(start)) {
            return true;
        }
        var in = new ByteArrayInputStream(start);
        String text = new InputStreamReader(in, TextFileDecoder.skipMark(in)).readAllAsString();
        if (text.indexOf('\0') >= 0) {
            return false; // binary data
        }
        boolean isTable = List.of("csv", "tsv").contains(ResourceNameClassifier.type(path));
        return SecretDetector.containsToken(text)
                || isTable
                        && SECRET_COLUMN
                                .matcher(text.lines().findFirst().orElse(""))
                                .find()
                || SETTINGS.stream().anyMatch(syntax -> hasSecretSetting(syntax.matcher(text), isBundle));
    }

    private static boolean hasSecretSetting(Matcher settings, boolean isBundle) {
        while (settings.find()) {
            String value = settings.group(2);
            if (!PLACEHOLDER.matcher(value).matches()
                    && !(isBundle && LABEL.matcher(value).matches())
                    && SecretDetector.isProperty(settings.group(1), value)) {
                return true;
            }
        }
        return false;
    }
}
