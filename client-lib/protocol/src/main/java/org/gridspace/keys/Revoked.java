package org.gridspace.keys;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The members that are shut out for good, signed by the authority: so anybody may hand the list on. Immutable.
 *
 * @param number higher in each later list; 0 for the one in which nobody is
 * @param text the number and the names, a line each, and the signature over these lines
 */
public record Revoked(long number, Set<String> names, String text) {
    /** Before anybody was revoked. */
    public static final Revoked NOBODY = new Revoked(0, Set.of(), "");

    /** Copies. */
    public Revoked {
        names = Set.copyOf(names);
    }

    /** The next list. */
    public Revoked with(String name, PrivateKey authority, Instant now) throws GeneralSecurityException {
        var all = new TreeSet<>(names);
        all.add(name);
        long next = Math.max(number + 1, now.toEpochMilli()); // higher also if the folder is from a backup
        String lines = next + "\n" + String.join("\n", all) + "\n";
        return new Revoked(next, all, lines + Pem.signature(lines, authority));
    }

    /** Reads a list that this authority has signed. */
    static Revoked read(String text, PublicKey authority) throws GeneralSecurityException {
        String lines = text.substring(0, Math.max(0, text.indexOf("-----BEGIN")));
        Pem.requireSigned(lines, text, authority);
        List<String> all = lines.lines().toList();
        return new Revoked(Long.parseLong(all.get(0)), Set.copyOf(all.subList(1, all.size())), text);
    }
}
