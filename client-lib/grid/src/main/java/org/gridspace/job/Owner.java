package org.gridspace.job;

import java.util.regex.Pattern;
import org.gridspace.keys.Attestation;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Member;
import org.gridspace.keys.Membership;
import org.jspecify.annotations.Nullable;

/**
 * To whom work is counted: whom a certificate names; without keys, a user of a machine. Immutable.
 *
 * @param key what tells owners apart: with keys the name, else {@link OwnerSecret#owner}
 * @param name for people; without keys that is the owner's own word
 */
public record Owner(String key, String name) {
    /** The attribute of a worker's registration that says whose it is: {@link #told}. */
    public static final String ATTRIBUTE = "whose";

    private static final int MOST_CHARS = 64;
    private static final int SHORT_KEY = 8;
    private static final Pattern UNFIT = Pattern.compile("[^\\p{L}\\p{N}._?-]");

    /** With keys, all who don't prove who they are. */
    public static final Owner UNPROVEN = new Owner("?", "unproven");

    /** Makes words of them that any line can carry. */
    public Owner {
        key = word(key);
        name = word(name);
    }

    private static String word(String text) {
        return text.isEmpty()
                ? "_"
                : UNFIT.matcher(text.substring(0, Math.min(text.length(), MOST_CHARS)))
                        .replaceAll("_");
    }

    /** This process's, whose secret has that public name. */
    public static Owner here(String id) {
        Membership keys = Keys.ofProcess();
        return keys == null ? new Owner(id, user()) : of(keys.member());
    }

    private static String user() {
        try {
            return System.getProperty("user.name", "user");
        } catch (SecurityException e) { // a policy that doesn't let properties be read
            return "user";
        }
    }

    private static Owner of(Member member) {
        return new Owner(member.owner(), member.owner());
    }

    /** What proves that this process says so; null without keys. */
    public static byte @Nullable [] attest(String words) {
        Membership keys = Keys.ofProcess();
        return keys == null ? null : Attestation.of(keys, words);
    }

    /** Who has said so: with keys as the attestation proves, else as is claimed. */
    public static Owner behind(String words, byte @Nullable [] attestation, Owner claimed) {
        Membership keys = Keys.ofProcess();
        if (keys == null) {
            return claimed;
        }
        Member member = Attestation.signer(keys, words, attestation);
        return member == null ? UNPROVEN : of(member);
    }

    /** As entries and registrations have it. */
    public String told() {
        return key + " " + name;
    }

    /** Reads {@link #told}. */
    public static Owner of(@Nullable String told) {
        String[] halves = told == null ? new String[0] : told.split(" ", 2);
        return halves.length == 2 ? new Owner(halves[0], halves[1]) : UNPROVEN;
    }

    /** The same as far as a word that nobody has attested is believed: with keys, an owner has no other name than its key. */
    public Owner byKey() {
        return Keys.ofProcess() == null ? this : new Owner(key, key);
    }

    /** Whether somebody means it by that word: its name, or six characters or more of its key's beginning. */
    public boolean isCalled(String word) {
        return name.equalsIgnoreCase(word) || !key.equals(name) && word.length() >= 6 && key.startsWith(word);
    }

    /** Its name, and without keys the beginning of its key. */
    @Override
    public String toString() {
        return key.equals(name) || equals(UNPROVEN)
                ? name
                : name + " (" + key.substring(0, Math.min(SHORT_KEY, key.length())) + ")";
    }
}
