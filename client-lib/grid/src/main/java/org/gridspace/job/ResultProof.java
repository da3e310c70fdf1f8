package org.gridspace.job;

import java.security.MessageDigest;
import java.util.Arrays;
import org.gridspace.travel.ResultHead;

/**
 * By which a program knows a result of a worker of its own user, which it may trust as itself: a code over the task and all that came of it, in the value's own bytes. No state.
 */
public final class ResultProof {
    private static final int CODE = ResultHead.BYTES - ResultHead.PROOF;

    private ResultProof() {}

    /** Proves a result of a task that the secret's holder has written, if its value has room for that. */
    public static void add(OwnerSecret secret, ResultEntry result) {
        byte[] value = result.value;
        if (value == null) {
            return;
        } else if (ResultEntry.Kind.STORED.toString().equals(result.kind)) {
            byte[] longer = Arrays.copyOf(value, value.length + CODE);
            System.arraycopy(secret.proof(result, value), 0, longer, value.length, CODE);
            result.value = longer;
        } else if (ResultHead.isOn(value)) {
            System.arraycopy(secret.proof(result, value), 0, value, ResultHead.PROOF, CODE);
        }
    }

    /** Whether the secret's holder has proven a result so. */
    public static boolean isOn(OwnerSecret secret, ResultEntry result) {
        byte[] value = result.value;
        if (value == null || value.length < CODE) {
            return false;
        }
        boolean isStored = ResultEntry.Kind.STORED.toString().equals(result.kind);
        byte[] code;
        byte[] proven;
        if (isStored) {
            proven = withoutProof(value);
            code = Arrays.copyOfRange(value, proven.length, value.length);
        } else if (ResultHead.isOn(value)) {
            proven = value.clone();
            Arrays.fill(proven, ResultHead.PROOF, ResultHead.BYTES, (byte) 0);
            code = Arrays.copyOfRange(value, ResultHead.PROOF, ResultHead.BYTES);
        } else {
            return false;
        }
        return MessageDigest.isEqual(code, secret.proof(result, proven));
    }

    /** What says where a large result is, whether or not a proof follows it. */
    public static byte[] withoutProof(byte[] stored) {
        return stored.length > CODE + Long.BYTES ? Arrays.copyOf(stored, CODE + Long.BYTES) : stored;
    }
}
