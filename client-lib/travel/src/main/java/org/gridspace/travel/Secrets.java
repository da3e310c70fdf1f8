package org.gridspace.travel;

import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes files and system properties that look like secrets, so that untrusted workers do not get them. No state. */
public final class Secrets {
    private static final Pattern FILE = Pattern.compile(
            "(.*\\.(jks|p12|pfx|keystore|bks|pem|key|ppk|kdbx)"
                    + "|\\.env(\\..*)?|.*\\.env|application.*\\.(ya?ml|properties)|bootstrap.*\\.(ya?ml|properties)"
                    + "|id_(rsa|dsa|ecdsa|ed25519)|(secrets?|credentials?)(\\..*)?|\\.netrc|\\.pgpass|\\.git-credentials|\\.npmrc)");

    /** A folder in a path whose name begins with a dot, other than {@code .} and {@code ..}. */
    private static final Pattern HIDDEN_FOLDER = Pattern.compile("(^|/)\\.(?!\\.?/)[^/]+/");

    /** The end of a word in a name such as {@code aws.accessKeyId} or {@code DB_PASS}. */
    private static final Pattern WORD_BREAK = Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z0-9])(?=[A-Z])");

    /** Is searched in the words of a name, in lower case and separated by spaces. */
    private static final Pattern SECRET_NAME =
            Pattern.compile("pass ?w(or)?d|pass ?phrase|secret|credential|token(?!s\\b|iz)"
                    + "|\\b(pass|pwd?|pin|auth|authorization|bearer)$"
                    + "|(api|access|private|account|master|signing|encryption|license|ssh) ?key");

    /** These words also occur in harmless names such as {@code sort.key} and {@code max.tokens}, so the value decides. */
    private static final Pattern DOUBTFUL_NAME = Pattern.compile("\\b(keys?|tokens)\\b");

    private static final Pattern RANDOM_TEXT = Pattern.compile("[A-Za-z0-9+/=_-]{16}");

    private static final Pattern SECRET_VALUE = Pattern.compile(
            "://[^/@\\s:]*+:[^/@\\s]++@" // user and password in a URL
                    + "|jdbc:oracle:\\w+:[^/@\\s]++/[^@\\s]++@"
                    + "|(?i:password|passwd|pwd|secret|token|(api|access|account)[-_]?key|\\bsig(nature)?)\"?\\s*[=:]"
                    + "|-----BEGIN [A-Z ]*PRIVATE KEY"
                    + "|^(Bearer |Basic [A-Za-z0-9+/=]{12}|A[KS]IA[A-Z0-9]{16}|gh[pousr]_|github_pat_|glpat-|sk[-_]\\S{16}|xox[a-z]-|eyJ)");

    private Secrets() {}

    /** Returns whether a file looks like a secret, by its path in a jar or folder. */
    public static boolean isFile(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        return !name.endsWith(".class")
                && (FILE.matcher(name).matches() || HIDDEN_FOLDER.matcher(path).find());
    }

    /** Returns whether a system property looks like a credential, by its name or its value. */
    public static boolean isProperty(String name, String value) {
        String words = WORD_BREAK.matcher(name).replaceAll(" ").toLowerCase(Locale.ROOT);
        return SECRET_NAME.matcher(words).find()
                || SECRET_VALUE.matcher(value).find()
                || DOUBTFUL_NAME.matcher(words).find()
                        && RANDOM_TEXT.matcher(value).find();
    }
}
