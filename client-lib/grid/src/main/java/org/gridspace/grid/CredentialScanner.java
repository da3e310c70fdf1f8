package org.gridspace.grid;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.travel.SecretDetector;

/** Looks for credentials in the content of a resource. Stateless. */
final class CredentialScanner {
    /** The number of bytes at the start of a file that are examined. */
    static final int MAX_BYTES = 1 << 20;

    /** The number of bytes at the start of a file by which a key is recognized. */
    static final int KEY_BYTES = 4 << 10;

    private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY|PuTTY-User-Key-File");

    /** Matches the first bytes of a JKS or JCEKS keystore, a PKCS #12 file or a DER-encoded private key. */
    private static final Pattern KEY_FILE =
            Pattern.compile("feedfeed.*|cececece.*|30(80|81..|82....|2e|41)02010[013].*");

    private static final Pattern TOKEN = Pattern.compile(
            PRIVATE_KEY.pattern()
                    + "|://[^/@\\s:]{0,64}+:[^/@\\s$%{<]{1,256}+@"
                    + "|[?&;](?i:password|passwd|pwd|secret|token|api_?key)=[\\w%+/-]{3}"
                    + "|\\b(A[KS]IA[A-Z0-9]{16}\\b|gh[pousr]_\\w{16}|github_pat_\\w|glpat-\\w|sk[-_][\\w-]{20}|xox[a-z]-\\w"
                    + "|AIza[\\w-]{35}|eyJ[\\w-]{8,512}+\\.eyJ|Bearer [\\w.-]{16}|(?i:identified by|password) '[^'\\s]{1,99}+')");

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
    static boolean finds(String path, byte[] start, boolean isBundle) {
        if (isKey(start)) {
            return true;
        }
        String magic = magic(start);
        boolean isUtf16 = magic.startsWith("fffe") || magic.startsWith("feff");
        String text = new String(start, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        if (text.indexOf('\0') >= 0) {
            return false; // binary data
        }
        boolean isTable = List.of("csv", "tsv").contains(ResourceNameClassifier.type(path));
        return TOKEN.matcher(text).find()
                || isTable
                        && SECRET_COLUMN
                                .matcher(text.lines().findFirst().orElse(""))
                                .find()
                || SETTINGS.stream().anyMatch(syntax -> hasSecretSetting(syntax.matcher(text), isBundle));
    }

    /** Returns whether a file is a keystore or a private key, given at least its first {@link #KEY_BYTES} bytes. */
    static boolean isKey(byte[] start) {
        String text = new String(start, 0, Math.min(start.length, KEY_BYTES), StandardCharsets.ISO_8859_1);
        return KEY_FILE.matcher(magic(start)).matches()
                || PRIVATE_KEY.matcher(text).find();
    }

    private static String magic(byte[] start) {
        return HexFormat.of().formatHex(start, 0, Math.min(start.length, 8));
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
