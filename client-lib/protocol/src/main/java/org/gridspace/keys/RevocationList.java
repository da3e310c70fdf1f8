package org.gridspace.keys;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The list of permanently revoked members. It is signed by the certificate authority, so any member can pass it on.
 * Immutable.
 *
 * @param number the version, which is higher in each later list; 0 for the empty list
 * @param owners maps the names to the members' owners; lacks the members that an earlier release revoked
 * @param text the version, the names, and the pairs of a name and an owner, one per line, followed by the signature of
 *     these lines. Earlier releases take a pair for a name that no member has
 */
public record RevocationList(long number, Set<String> names, Map<String, String> owners, String text) {
    /** The list before any member has been revoked. */
    public static final RevocationList EMPTY = new RevocationList(0, Set.of(), Map.of(), "");

    /** Copies the collections. */
    public RevocationList {
        names = Set.copyOf(names);
        owners = Map.copyOf(owners);
    }

    /** Returns the sorted names of the revoked members that belonged to an owner, or whose owner is unknown. */
    public List<String> namesOf(String owner) {
        return names.stream()
                .filter(name -> owners.getOrDefault(name, owner).equals(owner))
                .sorted()
                .toList();
    }

    /** Returns a newly signed version of this list that also contains the given member. */
    public RevocationList with(String name, String owner, PrivateKey authority, Instant now)
            throws GeneralSecurityException {
        var all = new TreeSet<>(names);
        all.add(name);
        var allOwners = new TreeMap<>(owners);
        allOwners.put(name, owner);
        long next = Math.max(number + 1, now.toEpochMilli()); // increases even after restoring a backup
        var pairs = new StringBuilder();
        allOwners.forEach(
                (member, its) -> pairs.append(member).append(' ').append(its).append('\n'));
        String lines = next + "\n" + String.join("\n", all) + "\n" + pairs;
        return new RevocationList(next, all, allOwners, lines + Pem.signature(lines, authority));
    }

    /** Parses a list and verifies that the given certificate authority signed it. */
    static RevocationList read(String text, PublicKey authority) throws GeneralSecurityException {
        String lines = text.substring(0, Math.max(0, text.indexOf("-----BEGIN")));
        Pem.requireSigned(lines, text, authority);
        List<String> all = lines.lines().toList();
        Set<String> names = new TreeSet<>();
        Map<String, String> owners = new TreeMap<>();
        for (String line : all.subList(1, all.size())) {
            String[] words = line.split(" ", 2);
            names.add(words[0]);
            if (words.length == 2) {
                owners.put(words[0], words[1]);
            }
        }
        return new RevocationList(Long.parseLong(all.get(0)), names, owners, text);
    }
}
