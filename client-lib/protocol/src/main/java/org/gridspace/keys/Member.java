package org.gridspace.keys;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Who takes part in a grid with keys, as its certificate says it: {@code gridspace://GRID/NAME?role=ROLE,ROLE&owner=OWNER}. Immutable.
 *
 * @param grid the grid's name, for people; its authority's key is what tells grids apart
 * @param name given once in a grid
 * @param roles at least one
 * @param owner whose machine it is: members of one owner trust each other's tasks and results
 */
public record Member(String grid, String name, Set<Role> roles, String owner) {
    private static final String WORD = "[a-z0-9][a-z0-9._-]{0,62}";
    private static final Pattern TEXT =
            Pattern.compile("gridspace://(" + WORD + ")/(" + WORD + ")\\?role=([a-z,]+)&owner=(" + WORD + ")");
    private static final int URI_NAME = 6;

    /** Copies and checks. */
    public Member {
        requireName(grid);
        requireName(name);
        requireName(owner);
        if (roles.isEmpty()) {
            throw new IllegalArgumentException("a member needs a role");
        }
        roles = Collections.unmodifiableSet(EnumSet.copyOf(roles));
    }

    /**
     * Checks the name of a grid, a member or an owner.
     *
     * @throws IllegalArgumentException if it can't be one
     */
    public static String requireName(String name) {
        if (!name.matches(WORD) || name.equals("role")) {
            throw new IllegalArgumentException(
                    "'" + name
                            + "' can't be a name: up to 63 small letters, digits, dots, dashes and underscores, and not the word role");
        }
        return name;
    }

    /**
     * Reads {@link #uri}.
     *
     * @throws IllegalArgumentException if it isn't one
     */
    public static Member parse(String uri) {
        Matcher parts = TEXT.matcher(uri);
        if (!parts.matches()) {
            throw new IllegalArgumentException("it names no member");
        }
        Set<Role> roles = Arrays.stream(parts.group(3).split(",")).map(Role::of).collect(Collectors.toSet());
        return new Member(parts.group(1), parts.group(2), roles, parts.group(4));
    }

    /** Whom a certificate names, whoever has signed it. */
    static Member of(X509Certificate certificate) throws CertificateException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        for (List<?> each : names == null ? List.<List<?>>of() : names) {
            if (each.get(0).equals(URI_NAME) && each.get(1) instanceof String uri) {
                try {
                    return parse(uri);
                } catch (IllegalArgumentException e) {
                    throw new CertificateException(e.getMessage(), e);
                }
            }
        }
        throw new CertificateException("it names no member");
    }

    /** As certificates have it. */
    public String uri() {
        return "gridspace://" + grid + "/" + name + "?role=" + rolesText() + "&owner=" + owner;
    }

    /** Its roles, with commas between them. */
    public String rolesText() {
        return roles.stream().map(Role::toString).collect(Collectors.joining(","));
    }

    /** Whether it may be a tracker or a host. */
    public boolean serves() {
        return roles.contains(Role.HOST) || roles.contains(Role.ADMIN);
    }

    /** An address that carries this member as its name: of a caller JERI tells a called method nothing but the address. */
    public InetAddress at(InetAddress address) {
        try {
            return InetAddress.getByAddress(uri(), address.getAddress());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address of an unknown length", e);
        }
    }

    /** The member of an address that {@link #at} has made; null for any other. Looks up no name. */
    public static @Nullable Member behind(InetAddress address) {
        String text = address.toString();
        String name = text.substring(0, text.lastIndexOf('/'));
        return TEXT.matcher(name).matches() ? parse(name) : null;
    }

    /** {@code NAME (ROLES)}, for messages. */
    @Override
    public String toString() {
        return name + " (" + rolesText() + ")";
    }
}
