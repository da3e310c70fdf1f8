package org.gridspace.job;

import org.gridspace.keys.Keys;
import org.gridspace.keys.Token;
import org.jspecify.annotations.Nullable;

/** A result for a quorum in a grid with keys, under which its worker has put its name. */
public class AttestedResultEntry extends ResultEntry {
    private static final long serialVersionUID = 1L;

    /** Of {@link #words}. */
    public byte @Nullable [] attestation;

    /** A template that matches every such result. */
    public AttestedResultEntry() {}

    /** The same result, attested by this process; itself without keys. */
    public static ResultEntry of(ResultEntry result) {
        byte[] attestation = Owner.attest(words(result));
        if (attestation == null) {
            return result;
        }
        var attested = new AttestedResultEntry();
        attested.attestation = attestation;
        attested.job = result.job;
        attested.number = result.number;
        attested.kind = result.kind;
        attested.value = result.value;
        attested.className = result.className;
        attested.message = result.message;
        attested.stackTrace = result.stackTrace;
        attested.worker = result.worker;
        attested.limit = result.limit;
        attested.measured = result.measured;
        attested.exitCode = result.exitCode;
        attested.signal = result.signal;
        attested.lastOutput = result.lastOutput;
        attested.lastHeartbeat = result.lastHeartbeat;
        attested.ranMillis = result.ranMillis;
        return attested;
    }

    /** Whether a result is that owner's; without keys it has to be believed. */
    public static boolean isOf(Owner owner, ResultEntry result) {
        return Keys.ofProcess() == null
                || result instanceof AttestedResultEntry attested
                        && Owner.behind(words(result), attested.attestation, owner)
                                .equals(owner);
    }

    private static String words(ResultEntry result) {
        String value = result.value == null ? "-" : Token.digest(result.value);
        return String.join(
                " ", "result " + result.job, "" + result.number, value, result.kind, result.worker, result.className);
    }
}
