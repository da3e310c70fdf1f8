package org.gridspace.tracker.authority;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.wildfly.common.net.Inet;
import org.wildfly.security.x500.GeneralName;

/**
 * A DNS name or IP address in a member's certificate. Only browsers compare this name with the address of a server.
 * Members identify each other by the member URI, which the certificate also contains. Immutable.
 */
record HostName(String text) {
    private static final Pattern DNS_NAME = Pattern.compile("(?=.{1,253}$)[a-z0-9-]{1,63}(\\.[a-z0-9-]{1,63})*");

    /** Parses a DNS name or an IP address. Returns an empty optional for any other text, including wildcards. */
    static Optional<HostName> parse(String text) {
        InetAddress address = Inet.parseInetAddress(text.replaceFirst("%.*", ""));
        if (address != null) {
            return Optional.of(new HostName(address.getHostAddress()));
        }
        return Optional.of(text.toLowerCase(Locale.ROOT))
                .filter(DNS_NAME.asMatchPredicate())
                .map(HostName::new);
    }

    /** Returns the host names in a certificate. */
    static List<HostName> in(X509Certificate certificate) throws CertificateParsingException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        return names == null
                ? List.of()
                : names.stream()
                        .filter(name -> name.get(0).equals(GeneralName.DNS_NAME)
                                || name.get(0).equals(GeneralName.IP_ADDRESS))
                        .flatMap(name -> parse((String) name.get(1)).stream())
                        .toList();
    }

    /** Returns whether this name leads to the machine with the given address. May block for a DNS query. */
    boolean resolvesTo(InetAddress machine) {
        try {
            return Arrays.stream(InetAddress.getAllByName(text))
                    .anyMatch(each -> each.equals(machine) || each.isLoopbackAddress() && machine.isLoopbackAddress());
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Returns this name as a subject alternative name. */
    GeneralName alternativeName() {
        InetAddress address = Inet.parseInetAddress(text);
        return address == null ? new GeneralName.DNSName(text) : new GeneralName.IPAddress(address.getAddress());
    }
}
