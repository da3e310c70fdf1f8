package org.gridspace.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Locale;

/** Reads and writes keys and certificates in the PEM text format that OpenSSL uses. Stateless. */
public final class Pem {
    /** The algorithm of all signatures. */
    public static final String SIGNATURE = "SHA256withECDSA";

    private static final String ALGORITHM = "EC";
    private static final int LINE = 64;

    private Pem() {}

    /** Generates a key pair on the curve P-256. */
    public static KeyPair newKey() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance(ALGORITHM);
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    /** Encodes a private key and its public key. */
    public static String of(KeyPair key) {
        return block("PRIVATE KEY", key.getPrivate().getEncoded()) + of(key.getPublic());
    }

    /** Encodes a public key. */
    public static String of(PublicKey key) {
        return block("PUBLIC KEY", key.getEncoded());
    }

    /** Encodes a certificate. */
    public static String of(X509Certificate certificate) throws CertificateException {
        return block("CERTIFICATE", certificate.getEncoded());
    }

    /** Parses a private key and its public key. */
    public static KeyPair key(String text) throws GeneralSecurityException {
        var secret = new PKCS8EncodedKeySpec(bytes("PRIVATE KEY", text));
        return new KeyPair(publicKey(text), KeyFactory.getInstance(ALGORITHM).generatePrivate(secret));
    }

    /** Parses a public key. */
    public static PublicKey publicKey(String text) throws GeneralSecurityException {
        return KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(bytes("PUBLIC KEY", text)));
    }

    /** Parses a certificate. */
    public static X509Certificate certificate(String text) throws GeneralSecurityException {
        var in = new ByteArrayInputStream(bytes("CERTIFICATE", text));
        return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }

    /** Signs a text and returns the signature as a PEM block. */
    static String signature(String text, PrivateKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(SIGNATURE);
        signature.initSign(key);
        signature.update(text.getBytes(UTF_8));
        return block("SIGNATURE", signature.sign());
    }

    /** Throws unless {@code signed} contains a valid {@link #signature} of the text for the given key. */
    static void requireSigned(String text, String signed, PublicKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(SIGNATURE);
        signature.initVerify(key);
        signature.update(text.getBytes(UTF_8));
        if (!signature.verify(bytes("SIGNATURE", signed))) {
            throw new GeneralSecurityException("the digital signature does not match the data and the public key");
        }
    }

    /** Encodes bytes as a PEM block with the given label. */
    public static String block(String label, byte[] bytes) {
        String body = Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    /** Decodes the first PEM block with the given label. */
    public static byte[] bytes(String label, String text) throws GeneralSecurityException {
        String begin = "-----BEGIN " + label + "-----";
        int from = text.indexOf(begin);
        int to = from < 0 ? -1 : text.indexOf("-----END " + label + "-----", from + begin.length());
        if (to < 0) {
            throw new GeneralSecurityException("no " + label.toLowerCase(Locale.ROOT) + " found");
        }
        try {
            return Base64.getMimeDecoder().decode(text.substring(from + begin.length(), to));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("the " + label.toLowerCase(Locale.ROOT) + " is corrupt", e);
        }
    }
}
