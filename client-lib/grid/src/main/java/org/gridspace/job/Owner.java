package org.gridspace.job;

import java.util.regex.Pattern;
import org.gridspace.annotation.Internal;
import org.gridspace.common.Sha256;
import org.gridspace.keys.Attestation;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.jspecify.annotations.Nullable;

/**
 * The party to whom jobs and workers belong, for accounting and quorums. In a grid with credentials, this is the owner
 * named in a certificate; otherwise it is a user of a machine. Immutable.
 *
 * @param key the unique identifier: the name in a grid with credentials, otherwise {@link OwnerSecret#owner}
 * @param name the display name; without credentials it is self-declared and not verified
 */
@Internal
public record Owner(String key, String name) {
    /** The worker registration attribute that identifies the worker's owner, in the format of {@link #told}. */
    public static final String ATTRIBUTE = "whose";

    private static final int MAX_CHARS = 64;
    private static final int SHORT_KEY = 8;
    private static final Pattern INVALID_CHARS = Pattern.compile("[^\\p{L}\\p{N}._?-]");

    /** The owner used in a grid with credentials for anyone who does not prove an identity. */
    public static final Owner UNPROVEN = new Owner("?", "unproven");

    /**
     * Truncates the key and the name to 64 characters and replaces special characters, so that each is a single
     * printable word.
     */
    public Owner {
        key = word(key);
        name = word(name);
    }

    private static String word(String text) {
        return text.isEmpty()
                ? "_"
                : INVALID_CHARS
                        .matcher(text.substring(0, Math.min(text.length(), MAX_CHARS)))
                        .replaceAll("_");
    }

    /**
     * Returns the owner of the given credentials.
     *
     * @param credentials null in an unsecured grid
     * @param id the public identifier of the user's secret; used only without credentials
     */
    public static Owner of(@Nullable MemberCredentials credentials, String id) {
        return credentials == null ? new Owner(id, user()) : of(credentials.member());
    }

    /** Returns an ID of the grid in which the key of an owner is unique, or an empty string without credentials. */
    public static String gridOf(@Nullable MemberCredentials credentials) {
        return credentials == null
                ? ""
                : Sha256.hexOf(credentials.authority().getPublicKey().getEncoded())
                        .substring(0, 16);
    }

    private static String user() {
        return System.getProperty("user.name", "user");
    }

    private static Owner of(Member member) {
        return new Owner(member.owner(), member.owner());
    }

    /** Signs a text. Returns null if there are no credentials. */
    public static byte @Nullable [] attest(@Nullable MemberCredentials credentials, String words) {
        return credentials == null ? null : Attestation.sign(credentials, words);
    }

    /**
     * Returns the owner who signed a text, or {@link #UNPROVEN} if the signature is missing or invalid. Without
     * credentials, returns the claimed owner.
     */
    public static Owner behind(
            @Nullable MemberCredentials keys, String words, byte @Nullable [] attestation, Owner claimed) {
        if (keys == null) {
            return claimed;
        }
        Member member = Attestation.signer(keys, words, attestation);
        return member == null ? UNPROVEN : of(member);
    }

    /** Returns the form used in entries and registrations: the key and the name, separated by a space. */
    public String told() {
        return key + " " + name;
    }

    /** Parses the format of {@link #told}. Returns {@link #UNPROVEN} if the text is null or malformed. */
    public static Owner of(@Nullable String told) {
        String[] halves = told == null ? new String[0] : told.split(" ", 2);
        return halves.length == 2 ? new Owner(halves[0], halves[1]) : UNPROVEN;
    }

    /**
     * Returns this owner without an unverified display name. With credentials, the name is replaced by the key; otherwise
     * the owner is returned unchanged.
     */
    public Owner byKey(@Nullable MemberCredentials credentials) {
        return credentials == null ? this : new Owner(key, key);
    }

    /**
     * Returns whether a word refers to this owner: it is the name, ignoring case, or a prefix of the key with at least
     * six characters.
     */
    public boolean isCalled(String word) {
        return name.equalsIgnoreCase(word) || !key.equals(name) && word.length() >= 6 && key.startsWith(word);
    }

    /** Returns the name, followed by a prefix of the key if the two differ. */
    @Override
    public String toString() {
        return key.equals(name) || equals(UNPROVEN)
                ? name
                : name + " (" + key.substring(0, Math.min(SHORT_KEY, key.length())) + ")";
    }
}
