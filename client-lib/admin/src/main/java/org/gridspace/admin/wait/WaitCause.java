package org.gridspace.admin.wait;

import java.util.List;

/**
 * The reason why a request is blocked, as a list of sentences. Each sentence carries the facts that it states, so that
 * tests can verify them. Immutable.
 *
 * @param level the severity, as in {@link WaitDiagnosis#finding}
 * @param claims the claims that state the cause
 * @param more the claims about consequences and possible remedies
 */
record WaitCause(String level, List<DiagnosisClaim> claims, List<DiagnosisClaim> more) {
    WaitCause {
        claims = List.copyOf(claims);
        more = List.copyOf(more);
    }

    WaitCause(String level, DiagnosisClaim claim, DiagnosisClaim... more) {
        this(level, List.of(claim), List.of(more));
    }
}
