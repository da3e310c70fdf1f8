package org.gridspace.job;

import java.security.MessageDigest;
import java.util.Arrays;
import org.gridspace.annotation.Internal;
import org.gridspace.travel.ResultHeader;

/**
 * Authenticates results from the workers of a program's own user, which the program can fully trust. The proof is an
 * authentication code over the task's identity and outcome, embedded in the bytes of the result's value. Stateless.
 *
 * @deprecated Only early releases use this class; see {@link JobKey}.
 */
@Deprecated
@Internal
public final class ResultProof {
    private static final int MAC_BYTES = ResultHeader.BYTES - ResultHeader.PROOF_OFFSET;

    private ResultProof() {}

    /**
     * Adds a proof to the result of a task that the secret's holder submitted. Does nothing if the format of the value
     * has no field for a proof.
     */
    public static void add(OwnerSecret secret, ResultEntry result) {
        byte[] value = result.value;
        if (value == null) {
            return;
        } else if (ResultEntry.Kind.STORED.toString().equals(result.kind)) {
            byte[] longer = Arrays.copyOf(value, value.length + MAC_BYTES);
            System.arraycopy(secret.proof(result, value), 0, longer, value.length, MAC_BYTES);
            result.value = longer;
        } else if (ResultHeader.isPresentIn(value)) {
            System.arraycopy(secret.proof(result, value), 0, value, ResultHeader.PROOF_OFFSET, MAC_BYTES);
        }
    }

    /** Returns whether a result carries a valid proof made with the given secret. */
    public static boolean isOn(OwnerSecret secret, ResultEntry result) {
        byte[] value = result.value;
        if (value == null || value.length < MAC_BYTES) {
            return false;
        }
        boolean isStored = ResultEntry.Kind.STORED.toString().equals(result.kind);
        byte[] code;
        byte[] proven;
        if (isStored) {
            proven = withoutProof(value);
            code = Arrays.copyOfRange(value, proven.length, value.length);
        } else if (ResultHeader.isPresentIn(value)) {
            proven = value.clone();
            Arrays.fill(proven, ResultHeader.PROOF_OFFSET, ResultHeader.BYTES, (byte) 0);
            code = Arrays.copyOfRange(value, ResultHeader.PROOF_OFFSET, ResultHeader.BYTES);
        } else {
            return false;
        }
        return MessageDigest.isEqual(code, secret.proof(result, proven));
    }

    /** Returns the reference to a large result without the proof that may follow it. */
    public static byte[] withoutProof(byte[] stored) {
        return stored.length > MAC_BYTES + Long.BYTES ? Arrays.copyOf(stored, MAC_BYTES + Long.BYTES) : stored;
    }
}
