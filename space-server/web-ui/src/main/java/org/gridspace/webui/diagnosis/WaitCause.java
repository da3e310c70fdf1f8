package org.gridspace.webui.diagnosis;

import java.util.List;

/**
 * The reason why a request is blocked, as a list of sentences. Each sentence carries the facts that it states, so that
 * tests can verify them. Immutable.
 *
 * @param level the severity, as in {@link WaitDiagnosis#level}
 * @param says the claims that state the cause
 * @param more the claims about consequences and possible remedies
 */
record WaitCause(String level, List<DiagnosisClaim> says, List<DiagnosisClaim> more) {
    WaitCause {
        says = List.copyOf(says);
        more = List.copyOf(more);
    }

    WaitCause(String level, DiagnosisClaim says, DiagnosisClaim... more) {
        this(level, List.of(says), List.of(more));
    }
}
