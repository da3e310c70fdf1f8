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

/** Keys and certificates as text, in the form that OpenSSL reads. Stateless. */
public final class Pem {
    /** With which everything is signed. */
    public static final String SIGNATURE = "SHA256withECDSA";

    private static final String ALGORITHM = "EC";
    private static final int LINE = 64;

    private Pem() {}

    /** A new key on the curve P-256. */
    public static KeyPair newKey() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance(ALGORITHM);
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    /** Both halves of a key. */
    public static String of(KeyPair key) {
        return block("PRIVATE KEY", key.getPrivate().getEncoded()) + of(key.getPublic());
    }

    /** The public half. */
    public static String of(PublicKey key) {
        return block("PUBLIC KEY", key.getEncoded());
    }

    /** A certificate. */
    public static String of(X509Certificate certificate) throws CertificateException {
        return block("CERTIFICATE", certificate.getEncoded());
    }

    /** Reads both halves. */
    public static KeyPair key(String text) throws GeneralSecurityException {
        var secret = new PKCS8EncodedKeySpec(bytes("PRIVATE KEY", text));
        return new KeyPair(publicKey(text), KeyFactory.getInstance(ALGORITHM).generatePrivate(secret));
    }

    /** Reads the public half. */
    public static PublicKey publicKey(String text) throws GeneralSecurityException {
        return KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(bytes("PUBLIC KEY", text)));
    }

    /** Reads a certificate. */
    public static X509Certificate certificate(String text) throws GeneralSecurityException {
        var in = new ByteArrayInputStream(bytes("CERTIFICATE", text));
        return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }

    /** The signature over a text. */
    static String signature(String text, PrivateKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(SIGNATURE);
        signature.initSign(key);
        signature.update(text.getBytes(UTF_8));
        return block("SIGNATURE", signature.sign());
    }

    /** Throws unless {@code signed} holds that key's {@link #signature} over the text. */
    static void requireSigned(String text, String signed, PublicKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(SIGNATURE);
        signature.initVerify(key);
        signature.update(text.getBytes(UTF_8));
        if (!signature.verify(bytes("SIGNATURE", signed))) {
            throw new GeneralSecurityException("its signature is wrong");
        }
    }

    /** Any bytes under a label. */
    public static String block(String label, byte[] bytes) {
        String body = Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    /** The bytes of the first block with that label. */
    public static byte[] bytes(String label, String text) throws GeneralSecurityException {
        String begin = "-----BEGIN " + label + "-----";
        int from = text.indexOf(begin);
        int to = from < 0 ? -1 : text.indexOf("-----END " + label + "-----", from + begin.length());
        if (to < 0) {
            throw new GeneralSecurityException("no " + label.toLowerCase(Locale.ROOT) + " is in it");
        }
        try {
            return Base64.getMimeDecoder().decode(text.substring(from + begin.length(), to));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("its " + label.toLowerCase(Locale.ROOT) + " is damaged", e);
        }
    }
}
