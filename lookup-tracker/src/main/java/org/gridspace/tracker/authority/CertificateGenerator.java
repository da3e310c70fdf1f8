package org.gridspace.tracker.authority;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;
import org.gridspace.keys.Member;
import org.gridspace.keys.Pem;
import org.wildfly.security.asn1.DEREncoder;
import org.wildfly.security.x500.GeneralName;
import org.wildfly.security.x500.cert.AuthorityKeyIdentifierExtension;
import org.wildfly.security.x500.cert.BasicConstraintsExtension;
import org.wildfly.security.x500.cert.ExtendedKeyUsageExtension;
import org.wildfly.security.x500.cert.KeyUsage;
import org.wildfly.security.x500.cert.KeyUsageExtension;
import org.wildfly.security.x500.cert.SubjectAlternativeNamesExtension;
import org.wildfly.security.x500.cert.SubjectKeyIdentifierExtension;
import org.wildfly.security.x500.cert.X509CertificateExtension;
import org.wildfly.security.x500.cert.util.KeyUtil;

/**
 * Generates the X.509 certificates of a grid's certificate authority and members, in the profile of RFC 5280. The
 * WildFly Elytron library encodes the parts of a certificate. Elytron's certificate builder is not used, because it
 * cannot write dates as UTCTime. Stateless.
 */
final class CertificateGenerator {
    private static final Duration MEMBER_LIFETIME = Duration.ofDays(30);
    private static final Duration AUTHORITY_LIFETIME = Duration.ofDays(36_500);
    /** The time by which the start of a certificate's validity is backdated, to tolerate clocks that are behind. */
    private static final Duration CLOCK_SKEW_ALLOWANCE = Duration.ofHours(1);

    private static final int SERIAL_BITS = 127;
    private static final BigInteger VERSION_3 = BigInteger.TWO;
    private static final String ECDSA_WITH_SHA256 = "1.2.840.10045.4.3.2";
    private static final String TLS_SERVER = "1.3.6.1.5.5.7.3.1";
    private static final String TLS_CLIENT = "1.3.6.1.5.5.7.3.2";
    private static final int EXTENSIONS_TAG = 3;
    private static final byte UTC_TIME_TAG = 0x17;
    private static final byte GENERALIZED_TIME_TAG = 0x18;
    private static final int LAST_UTC_TIME_YEAR = 2049;

    /** The contents of a certificate that depend on its subject. */
    private record Subject(
            X500Principal name, PublicKey key, Duration lifetime, List<X509CertificateExtension> extensions) {}

    private CertificateGenerator() {}

    /** Generates the self-signed certificate of the certificate authority. */
    static X509Certificate ofAuthority(String grid, KeyPair key, Instant now) throws GeneralSecurityException {
        List<X509CertificateExtension> extensions = List.of(
                new BasicConstraintsExtension(true, true, 0),
                new KeyUsageExtension(true, KeyUsage.keyCertSign, KeyUsage.digitalSignature));
        return sign(new Subject(issuer(grid), key.getPublic(), AUTHORITY_LIFETIME, extensions), grid, key, now);
    }

    /** Generates the certificate of a member, which browsers accept for the given host names. */
    static X509Certificate of(Member member, PublicKey key, List<HostName> hosts, KeyPair authority, Instant now)
            throws GeneralSecurityException {
        List<GeneralName> names = new ArrayList<>(List.of(new GeneralName.URIName(member.uri())));
        hosts.forEach(host -> names.add(host.alternativeName()));
        List<X509CertificateExtension> extensions = List.of(
                new KeyUsageExtension(true, KeyUsage.digitalSignature),
                new ExtendedKeyUsageExtension(false, List.of(TLS_SERVER, TLS_CLIENT)),
                new SubjectAlternativeNamesExtension(false, names));
        var name = new X500Principal("CN=" + member.name() + ",O=" + member.grid());
        return sign(new Subject(name, key, MEMBER_LIFETIME, extensions), member.grid(), authority, now);
    }

    private static X509Certificate sign(Subject subject, String grid, KeyPair authority, Instant now)
            throws GeneralSecurityException {
        byte[] contents = toBeSigned(subject, grid, authority.getPublic(), now);
        Signature signature = Signature.getInstance(Pem.SIGNATURE);
        signature.initSign(authority.getPrivate());
        signature.update(contents);
        var der = new DEREncoder();
        der.startSequence();
        der.writeEncoded(contents);
        encodeAlgorithm(der);
        der.encodeBitString(signature.sign());
        der.endSequence();
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der.getEncoded()));
    }

    /** Encodes the structure {@code TBSCertificate} of RFC 5280, section 4.1. */
    private static byte[] toBeSigned(Subject subject, String grid, PublicKey authority, Instant now) {
        var der = new DEREncoder();
        der.startSequence();
        der.startExplicit(0);
        der.encodeInteger(VERSION_3);
        der.endExplicit();
        der.encodeInteger(new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(0));
        encodeAlgorithm(der);
        der.writeEncoded(issuer(grid).getEncoded());
        der.startSequence();
        der.writeEncoded(time(now.minus(CLOCK_SKEW_ALLOWANCE)));
        der.writeEncoded(time(now.plus(subject.lifetime)));
        der.endSequence();
        der.writeEncoded(subject.name.getEncoded());
        der.writeEncoded(subject.key.getEncoded());
        der.startExplicit(EXTENSIONS_TAG);
        der.startSequence();
        subject.extensions.forEach(extension -> encode(extension, der));
        encode(new SubjectKeyIdentifierExtension(KeyUtil.getKeyIdentifier(subject.key)), der);
        encode(new AuthorityKeyIdentifierExtension(KeyUtil.getKeyIdentifier(authority), null, null), der);
        der.endSequence();
        der.endExplicit();
        der.endSequence();
        return der.getEncoded();
    }

    private static void encodeAlgorithm(DEREncoder der) {
        der.startSequence();
        der.encodeObjectIdentifier(ECDSA_WITH_SHA256);
        der.endSequence();
    }

    private static void encode(X509CertificateExtension extension, DEREncoder der) {
        var value = new DEREncoder();
        extension.encodeTo(value);
        der.startSequence();
        der.encodeObjectIdentifier(extension.getId());
        if (extension.isCritical()) {
            der.encodeBoolean(true);
        }
        der.encodeOctetString(value.getEncoded());
        der.endSequence();
    }

    /** Encodes a time in whole seconds: as UTCTime through 2049, and later as GeneralizedTime (section 4.1.2.5). */
    private static byte[] time(Instant instant) {
        ZonedDateTime time = instant.atZone(ZoneOffset.UTC);
        boolean isUtcTime = time.getYear() <= LAST_UTC_TIME_YEAR;
        byte[] text = DateTimeFormatter.ofPattern(isUtcTime ? "uuMMddHHmmss'Z'" : "uuuuMMddHHmmss'Z'", Locale.ROOT)
                .format(time)
                .getBytes(US_ASCII);
        return ByteBuffer.allocate(2 + text.length)
                .put(isUtcTime ? UTC_TIME_TAG : GENERALIZED_TIME_TAG)
                .put((byte) text.length)
                .put(text)
                .array();
    }

    private static X500Principal issuer(String grid) {
        return new X500Principal("OU=Gridspace authority,O=" + grid);
    }
}
