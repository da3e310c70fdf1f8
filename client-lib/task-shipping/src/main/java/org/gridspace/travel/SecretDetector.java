package org.gridspace.travel;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Decides what looks like a secret, in class path files, inputs and system properties alike. Untrusted workers do not
 * get such things, even where an allow-list would admit them. Stateless.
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

    /** The number of bytes at the start of a file by which a key is recognized. */
    public static final int KEY_BYTES = 4 << 10;

    private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY|PuTTY-User-Key-File");

    /** Matches the first bytes of a JKS or JCEKS keystore, a PKCS #12 file or a DER-encoded private key. */
    private static final Pattern KEY_FILE =
            Pattern.compile("(feedfeed|cececece)0000000[12]|30(80|81..|82....|2e|41)02010[013].*");

    /** Matches a credential that its form alone gives away, wherever it stands. */
    private static final Pattern TOKEN = Pattern.compile(
            PRIVATE_KEY.pattern()
                    + "|://[^/@\\s:]{0,64}+:[^/@\\s$%{<]{1,256}+@"
                    + "|jdbc:oracle:\\w{1,9}+:[^/@\\s$%{<]{1,64}+/[^@\\s$%{<]{1,256}+@"
                    + "|[?&;](?i:password|passwd|pwd|secret|token|api_?key)=[\\w%+/-]{3}"
                    + "|\\b(A[KS]IA[A-Z0-9]{16}\\b|gh[pousr]_\\w{16}|github_pat_\\w|glpat-\\w|sk[-_][\\w-]{20}|xox[a-z]-\\w"
                    + "|AIza[\\w-]{35}|eyJ[\\w-]{8,512}+\\.eyJ|Bearer [\\w.-]{16}|(?i:identified by|password) '[^'\\s]{1,99}+')");

    /** Matches what is a credential in the value of a setting, but would too often be none in running text. */
    private static final Pattern SECRET_VALUE = Pattern.compile(
            "://[^/@\\s:]*+:[^/@\\s]++@" // user and password in a URL
                    + "|://[^/@\\s:]*+:(?!\\d++[/?#])[^@\\s]{1,256}+@" // the same, with a slash in the password
                    + "|://[^/@\\s:]{16,}+@" // a token instead of a user name
                    + "|[?&;](?i:key|pass)="
                    + "|jdbc:oracle:\\w+:[^/@\\s]++/[^@\\s]++@"
                    + "|(?i:password|passwd|pwd|secret|token|(api|access|account)[-_]?key|\\bsig(nature)?)\"?\\s*[=:]"
                    + "|^(Bearer |Basic [A-Za-z0-9+/=]{12}|A[KS]IA[A-Z0-9]{16}|gh[pousr]_|github_pat_|glpat-|sk[-_]\\S{16}|xox[a-z]-|eyJ)");

    private SecretDetector() {}

    /** Returns whether a file looks like a secret, by its path in a jar or folder. */
    public static boolean isFile(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        return !name.endsWith(".class") && (FILE.matcher(name).matches() || isInHiddenFolder(path));
    }

    /** Returns whether a file is a keystore or a private key, given at least its first {@link #KEY_BYTES} bytes. */
    public static boolean isKey(byte[] start) {
        String magic = HexFormat.of().formatHex(start, 0, Math.min(start.length, Long.BYTES));
        String text = new String(start, 0, Math.min(start.length, KEY_BYTES), StandardCharsets.ISO_8859_1);
        return KEY_FILE.matcher(magic).matches()
                || PRIVATE_KEY.matcher(text.replace("\0", "")).find(); // also in UTF-16
    }

    /** Returns whether a text contains a private key, an access token or an address with a password. */
    public static boolean containsToken(String text) {
        return TOKEN.matcher(text).find();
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
                || containsToken(value)
                || LIKELY_NAME.matcher(words).find()
                        && !SWITCH_OR_SMALL_NUMBER.matcher(value).matches()
                || TOKENS_NAME.matcher(words).find() && !NUMBER.matcher(value).matches()
                || KEY_NAME.matcher(words).find()
                        && RANDOM_TEXT.matcher(value).find()
                        && !WORDS.matcher(value).matches();
    }
}
