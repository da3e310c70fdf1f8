package org.gridspace.travel;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Authenticates the data that the master and the trusted tasks of one job pass to each other through the space. The
 * authentication code is appended to the data, so a reader that does not check the code can ignore it. Immutable and
 * thread-safe.
 */
public final class TaskDataKey {
    /** The name of an empty file in the jar of a job with a quorum. Such a job's attempts must not influence each other. */
    public static final String QUORUM_FILE = "META-INF/gridspace/quorum";

    /** The purpose of the value of a shared object's field. Its number is 0. */
    public static final String SHARED_OBJECT = "shared object";

    /** The purpose of a value in a named object, which outlives the job and has the owner's key. Its number is 0. */
    public static final String NAMED_OBJECT = "named object";

    /** The purpose of a value of {@code JobSpace.shared} is this prefix and the value's name. Its number is 0. */
    public static final String SHARED_VALUE_PREFIX = "value ";

    /** The purpose of a checkpoint. Its number is that of the task. */
    public static final String CHECKPOINT = "checkpoint";

    /** The length of a key. */
    public static final int KEY_BYTES = 32;

    /** The purpose of the outcome of a subtask. Its number is that of the subtask. */
    public static final String SUBTASK_RESULT = "subtask result";

    private static final String ALGORITHM = "HmacSHA256";
    private static final int CODE_BYTES = 32;

    private final byte[] key;

    public TaskDataKey(byte[] key) {
        this.key = key.clone();
    }

    /** Returns the data followed by a code that is valid only for the given purpose and number. */
    public byte[] sign(String purpose, long number, byte[] data) {
        byte[] signed = Arrays.copyOf(data, data.length + CODE_BYTES);
        System.arraycopy(code(purpose, number, data, data.length), 0, signed, data.length, CODE_BYTES);
        return signed;
    }

    /** Returns whether {@link #sign} produced the bytes with this key, purpose and number. */
    public boolean verifies(String purpose, long number, byte[] signed) {
        int length = signed.length - CODE_BYTES;
        return length >= 0
                && MessageDigest.isEqual(
                        code(purpose, number, signed, length), Arrays.copyOfRange(signed, length, signed.length));
    }

    /** Reverses {@link #sign}. */
    public static byte[] withoutCode(byte[] signed) {
        return Arrays.copyOf(signed, signed.length - CODE_BYTES);
    }

    private byte[] code(String purpose, long number, byte[] data, int length) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            String label = String.join(" ", Long.toString(number), Integer.toString(purpose.length()), purpose);
            mac.update(label.getBytes(StandardCharsets.UTF_8));
            mac.update(data, 0, length);
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is not available, although every JDK must provide it", e);
        }
    }
}
