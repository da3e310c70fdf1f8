package org.gridspace.travel;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Recognizes files and system properties that look like secrets, which untrusted workers do not get even where an
 * allow-list would admit them.
 * Stateless.
 */
public final class SecretDetector {
    private static final Pattern FILE = Pattern.compile(
            "(.*\\.(jks|jceks|bks|bcfks|keystore|truststore|p12|pfx|pkcs12|p8|pk8|pkcs8|pem|der|key|priv|ppk|keytab"
                    + "|gpg|pgp|kdbx?|ovpn|tfstate|tfvars|env|secrets?|creds?|credentials?|token|passwd|password)"
                    + "|(application(?!resources)|bootstrap).*\\.(ya?ml|properties)|id_(rsa|dsa|ecdsa|ed25519).*"
                    + "|(\\.env|\\.?secrets?|\\.?credentials?)(\\..*)?|env|token|passwd|password|keystore|kubeconfig"
                    + "|\\.(envrc|netrc|pgpass|git-credentials|npmrc|pypirc|htpasswd|s3cfg|dockercfg|my\\.cnf|vault-token))"
                    + "(\\.(bak|old|orig|enc|b64|base64|gz)|~)?");

    /** Matches a directory in a path whose name starts with a dot, other than {@code .} and {@code ..}. */
    private static final Pattern HIDDEN_FOLDER = Pattern.compile("(^|/)\\.(?!\\.?/)[^/]+/");

    /** Matches a word boundary in a name such as {@code aws.accessKeyId} or {@code DB_PASS}. */
    private static final Pattern WORD_BREAK = Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z0-9])(?=[A-Z])");

    /** Matches the name of a credential, after the name has been split into lower-case words separated by spaces. */
    private static final Pattern SECRET_NAME =
            Pattern.compile("pass ?(w(or)?d|phrase|code)|secret|credential|token(?!s\\b|iz)"
                    + "|(api|access|private|account|master|signing|encryption|license|ssh) ?key");

    /**
     * Matches names that indicate a credential unless the value is a boolean or a small number, as in
     * {@code mail.smtp.auth=true} and {@code render.pass=2}.
     */
    private static final Pattern LIKELY_NAME =
            Pattern.compile("(?<!by|com|sur|low|high|band|multi)pass\\b|pwd\\b|\\b(pw|pin|auth|authorization|bearer)$");

    private static final Pattern SWITCH_OR_SMALL_NUMBER = Pattern.compile("(?i)true|false|none|\\d{1,2}");

    /** Matches names that indicate a credential unless the value is a number, as in {@code max.tokens=512}. */
    private static final Pattern TOKENS_NAME = Pattern.compile("tokens\\b");

    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    /**
     * Matches names that indicate a credential only if the value looks random, unlike
     * {@code sort.key=customer_last_name}.
     */
    private static final Pattern KEY_NAME = Pattern.compile("\\bkeys?\\b");

    private static final Pattern RANDOM_TEXT = Pattern.compile("[A-Za-z0-9+/=_-]{16}");
    private static final Pattern WORDS = Pattern.compile("[a-z]{1,15}+([_.,-][a-z]{1,15}+){1,20}+");

    private static final Pattern SECRET_VALUE = Pattern.compile(
            "://[^/@\\s:]*+:[^/@\\s]++@" // user and password in a URL
                    + "|://[^/@\\s:]*+:(?!\\d++[/?#])[^@\\s]{1,256}+@" // the same, with a slash in the password
                    + "|://[^/@\\s:]{16,}+@" // a token instead of a user name
                    + "|[?&;](?i:key|pass)="
                    + "|jdbc:oracle:\\w+:[^/@\\s]++/[^@\\s]++@"
                    + "|(?i:password|passwd|pwd|secret|token|(api|access|account)[-_]?key|\\bsig(nature)?)\"?\\s*[=:]"
                    + "|-----BEGIN [A-Z ]*PRIVATE KEY"
                    + "|^(Bearer |Basic [A-Za-z0-9+/=]{12}|A[KS]IA[A-Z0-9]{16}|gh[pousr]_|github_pat_|glpat-|sk[-_]\\S{16}|xox[a-z]-|eyJ)");

    private SecretDetector() {}

    /** Returns whether a file looks like a secret, by its path in a jar or folder. */
    public static boolean isFile(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        return !name.endsWith(".class") && (FILE.matcher(name).matches() || isInHiddenFolder(path));
    }

    /** Returns whether a path in a jar or folder leads through a folder whose name starts with a dot. */
    public static boolean isInHiddenFolder(String path) {
        return HIDDEN_FOLDER.matcher(path).find();
    }

    /** Returns whether a system property looks like a credential, by its name or its value. */
    public static boolean isProperty(String name, String value) {
        String words = WORD_BREAK.matcher(name).replaceAll(" ").toLowerCase(Locale.ROOT);
        return SECRET_NAME.matcher(words).find()
                || SECRET_VALUE.matcher(value).find()
                || LIKELY_NAME.matcher(words).find()
                        && !SWITCH_OR_SMALL_NUMBER.matcher(value).matches()
                || TOKENS_NAME.matcher(words).find() && !NUMBER.matcher(value).matches()
                || KEY_NAME.matcher(words).find()
                        && RANDOM_TEXT.matcher(value).find()
                        && !WORDS.matcher(value).matches();
    }
}
