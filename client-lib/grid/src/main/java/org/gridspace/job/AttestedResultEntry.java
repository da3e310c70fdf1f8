package org.gridspace.job;

import org.gridspace.annotation.Internal;
import org.gridspace.keys.JoinToken;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.ProcessCredentials;
import org.jspecify.annotations.Nullable;

/**
 * A result that its worker has signed. Used for quorums in a grid with credentials.
 *
 * @deprecated Only early releases use this class; see {@link TaskResultEntry}.
 */
@Deprecated
@Internal
public class AttestedResultEntry extends ResultEntry {
    private static final long serialVersionUID = 1L;

    /** The worker's signature of {@link #words}. */
    public byte @Nullable [] attestation;

    /** Creates a template that matches every signed result. */
    public AttestedResultEntry() {}

    /** Returns a copy of the result signed by this process, or the result itself if the process has no credentials. */
    public static ResultEntry of(ResultEntry result) {
        return of(result, ProcessCredentials.ofProcess());
    }

    /** Returns a copy of the result that is signed with the credentials, or the result itself if they are null. */
    public static ResultEntry of(ResultEntry result, @Nullable MemberCredentials credentials) {
        byte[] attestation = Owner.attest(credentials, words(result));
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

    /**
     * Returns whether the given owner signed the result. Always true without credentials, since nothing can be
     * verified.
     */
    public static boolean isOf(Owner owner, ResultEntry result) {
        return ProcessCredentials.ofProcess() == null
                || result instanceof AttestedResultEntry attested
                        && Owner.behind(words(result), attested.attestation, owner)
                                .equals(owner);
    }

    private static String words(ResultEntry result) {
        String value = result.value == null ? "-" : JoinToken.digest(result.value);
        return String.join(
                " ", "result " + result.job, "" + result.number, value, result.kind, result.worker, result.className);
    }
}
