package org.gridspace.job;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** A secret key for HMAC-SHA256 codes and AES-GCM encryption. Immutable and thread-safe. */
final class SymmetricKey {
    private static final String MAC = "HmacSHA256";
    private static final int NONCE = 12;
    private static final int TAG_BITS = 128;

    /** The number of bytes that {@link #seal} adds. */
    static final int SEAL_OVERHEAD_BYTES = NONCE + TAG_BITS / Byte.SIZE;

    private final SecretKeySpec key;

    /** An initialized {@code Mac} for each thread, because looking up the algorithm takes longer than a short code. */
    private final ThreadLocal<Mac> macs = ThreadLocal.withInitial(this::newMac);

    SymmetricKey(byte[] secret) {
        key = new SecretKeySpec(secret, MAC);
    }

    byte[] bytes() {
        return key.getEncoded();
    }

    /** Returns a public name for this key and purpose: 32 hexadecimal digits that reveal nothing about the key. */
    String name(String purpose) {
        return HexFormat.of().formatHex(mac(purpose, new byte[0]), 0, 16);
    }

    /**
     * Encrypts data so that only the holder of this key can read it. The same input always gives the same output.
     */
    byte[] seal(byte[] open) {
        byte[] nonce = Arrays.copyOf(mac("nonce", open), NONCE);
        byte[] sealed = cipher(Cipher.ENCRYPT_MODE, nonce, open, 0);
        return ByteBuffer.allocate(NONCE + sealed.length).put(nonce).put(sealed).array();
    }

    /**
     * Decrypts data that was encrypted with {@link #seal}.
     *
     * @throws IllegalArgumentException if the data was not encrypted with this key or has been modified
     */
    byte[] open(byte[] sealed) {
        if (sealed.length < NONCE) {
            throw new IllegalArgumentException("cannot decrypt the data: it is truncated");
        }
        return cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(sealed, NONCE), sealed, NONCE);
    }

    private byte[] cipher(int mode, byte[] nonce, byte[] bytes, int from) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode, new SecretKeySpec(mac("seal", new byte[0]), "AES"), new GCMParameterSpec(TAG_BITS, nonce));
            return cipher.doFinal(bytes, from, bytes.length - from);
        } catch (AEADBadTagException e) {
            throw new IllegalArgumentException(
                    "the data was encrypted with a different secret or has been modified", e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM failed, although every Java platform must support it", e);
        }
    }

    /** Returns the authentication code of the parts. Codes for different purposes are independent. */
    byte[] mac(String purpose, byte[]... parts) {
        Mac mac = macs.get();
        mac.reset(); // in case the last use failed
        mac.update(("gridspace " + purpose).getBytes(StandardCharsets.US_ASCII));
        var length = ByteBuffer.allocate(Integer.BYTES);
        for (byte[] part : parts) {
            mac.update(length.putInt(0, part.length).array()); // the length prefix delimits the parts
            mac.update(part);
        }
        return mac.doFinal();
    }

    private Mac newMac() {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "this Java runtime lacks an algorithm that every Java platform must support: " + MAC, e);
        }
    }

    /** Encodes a value as one part of an authentication code; null is the empty part. */
    static byte[] part(@Nullable Object value) {
        if (value instanceof byte[] bytes) {
            return bytes;
        }
        return value == null ? new byte[0] : value.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SymmetricKey that && key.equals(that.key);
    }

    @Override
    public int hashCode() {
        return key.hashCode();
    }
}
