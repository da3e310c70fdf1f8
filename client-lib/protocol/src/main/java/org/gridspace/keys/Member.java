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
 * The identity of a member of a secured grid, as stated in its certificate: {@code
 * gridspace://GRID/NAME?role=ROLE,ROLE&owner=OWNER}. Immutable.
 *
 * @param grid the display name of the grid; grids are distinguished by the key of their certificate authority
 * @param name the member name, unique within the grid
 * @param roles at least one role
 * @param owner the owner of the machine; members with the same owner trust each other's tasks and results
 */
public record Member(String grid, String name, Set<Role> roles, String owner) {
    private static final String WORD = "[a-z0-9][a-z0-9._-]{0,62}";
    private static final Pattern TEXT =
            Pattern.compile("gridspace://(" + WORD + ")/(" + WORD + ")\\?role=([a-z,]+)&owner=(" + WORD + ")");
    private static final int URI_NAME = 6;

    /** Validates the names and copies the roles. */
    public Member {
        requireName(grid);
        requireName(name);
        requireName(owner);
        if (roles.isEmpty()) {
            throw new IllegalArgumentException("a member of a grid must have at least one role");
        }
        roles = Collections.unmodifiableSet(EnumSet.copyOf(roles));
    }

    /**
     * Validates the name of a grid, member or owner.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    public static String requireName(String name) {
        if (!name.matches(WORD) || name.equals("role")) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not a valid name: use up to 63 lowercase letters, digits,"
                            + " dots, dashes and underscores, starting with a letter or"
                            + " digit; the name 'role' is reserved");
        }
        return name;
    }

    /**
     * Parses the format of {@link #uri}.
     *
     * @throws IllegalArgumentException if the text is not a member URI
     */
    public static Member parse(String uri) {
        Matcher parts = TEXT.matcher(uri);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "the identity of a grid member is malformed: it is not a valid member URI");
        }
        Set<Role> roles = Arrays.stream(parts.group(3).split(",")).map(Role::of).collect(Collectors.toSet());
        return new Member(parts.group(1), parts.group(2), roles, parts.group(4));
    }

    /** Returns the member that a certificate names, without verifying the signature. */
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
        throw new CertificateException("the certificate does not name a member of a grid");
    }

    /** Returns the URI that identifies this member in certificates. */
    public String uri() {
        return "gridspace://" + grid + "/" + name + "?role=" + rolesText() + "&owner=" + owner;
    }

    /** Returns the roles as a comma-separated list. */
    public String rolesText() {
        return roles.stream().map(Role::toString).collect(Collectors.joining(","));
    }

    /** Returns whether this member may act as a tracker or a host. */
    public boolean serves() {
        return roles.contains(Role.HOST) || roles.contains(Role.ADMIN);
    }

    /** Returns whether this member only lends its machine: it has the role {@code lender} and no other. */
    public boolean isLender() {
        return roles.size() == 1 && roles.contains(Role.LENDER);
    }

    /**
     * Returns a copy of an address with this member's URI as its host name. This passes the caller's identity to a
     * remote method, because JERI exposes only the caller's address.
     */
    public InetAddress at(InetAddress address) {
        try {
            return InetAddress.getByAddress(uri(), address.getAddress());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("the IP address of a member has an invalid length", e);
        }
    }

    /** Returns the member in an address created by {@link #at}; null for any other address. Performs no name lookup. */
    public static @Nullable Member behind(InetAddress address) {
        String text = address.toString();
        String name = text.substring(0, text.lastIndexOf('/'));
        return TEXT.matcher(name).matches() ? parse(name) : null;
    }

    /** Returns {@code NAME (ROLES)}, for use in messages. */
    @Override
    public String toString() {
        return name + " (" + rolesText() + ")";
    }
}
