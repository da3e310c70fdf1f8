package org.gridspace.travel;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** What looks like a secret of the program's, so that only workers of its own user get it. No state. */
public final class Secrets {
    private static final Pattern FILE = Pattern.compile(
            "(.*\\.(jks|p12|pfx|keystore|bks|pem|key|ppk|kdbx)"
                    + "|\\.env(\\..*)?|.*\\.env|application.*\\.(ya?ml|properties)|bootstrap.*\\.(ya?ml|properties)"
                    + "|id_(rsa|dsa|ecdsa|ed25519)|(secrets?|credentials?)(\\..*)?|\\.netrc|\\.pgpass|\\.git-credentials|\\.npmrc)");

    private static final List<String> PROPERTIES = List.of(
            "password",
            "passwd",
            "passphrase",
            "secret",
            "token",
            "credential",
            "apikey",
            "api.key",
            "api_key",
            "private.key");

    private Secrets() {}

    /** Whether a file is one, by its path in a jar or folder. */
    public static boolean isFile(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        return !name.endsWith(".class") && FILE.matcher(name).matches();
    }

    /** Whether a system property has one, by its name. */
    public static boolean isProperty(String name) {
        String plain = name.toLowerCase(Locale.ROOT);
        return PROPERTIES.stream().anyMatch(plain::contains);
    }
}
