package org.gridspace.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/** A member's signature under some words, with its certificate: who says so can be told by every member, also where a space has passed it on. Stateless. */
public final class Attestation {
    private static final String ALGORITHM = "SHA256withECDSA";
    private static final int MOST_BYTES = 4096;

    private Attestation() {}

    /** That the member of these keys says so. */
    public static byte[] of(Membership keys, String words) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(keys.privateKey());
            signature.update(bytes(words));
            byte[] signed = signature.sign();
            byte[] certificate = keys.certificate().getEncoded();
            return ByteBuffer.allocate(certificate.length + signed.length)
                    .put(certificate)
                    .put(signed)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a key that has shaken hands can sign", e);
        }
    }

    /** Who has said so; null if no member of this grid has, or a revoked one. */
    public static @Nullable Member signer(Membership keys, String words, byte @Nullable [] attestation) {
        if (attestation == null || attestation.length > MOST_BYTES) {
            return null;
        }
        try {
            var in = new ByteArrayInputStream(attestation);
            var certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            Member member = keys.unrevoked(certificate);
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initVerify(certificate.getPublicKey());
            signature.update(bytes(words));
            return signature.verify(in.readAllBytes()) ? member : null;
        } catch (GeneralSecurityException | NotAdmitted e) {
            return null;
        }
    }

    /** Nothing that TLS or a certificate has a key sign begins so. */
    private static byte[] bytes(String words) {
        return ("gridspace attests " + words).getBytes(UTF_8);
    }
}
