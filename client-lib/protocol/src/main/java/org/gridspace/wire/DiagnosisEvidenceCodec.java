package org.gridspace.wire;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;

/**
 * Encodes the evidence ({@link Answer.Proof}) for a diagnosis of why a request is blocked. The evidence is sent as
 * extra elements of the list of findings: one for each {@link Answer.Occurrence} and one for the rest of the evidence.
 * Stateless.
 */
final class DiagnosisEvidenceCodec {
    private static final int WHOLE = 1;
    private static final int SETTLED = 2;
    private static final int OBSTACLE_SHIFT = 2;

    private DiagnosisEvidenceCodec() {}

    /** Returns the findings of an explanation, followed by its encoded proof. */
    static List<Answer.Finding> findings(Answer.Explanation explanation) {
        Answer.Proof proof = explanation.proof();
        var all = new ArrayList<>(explanation.findings());
        if (proof.equals(Answer.Proof.NONE)) {
            return all;
        }
        for (Answer.Occurrence each : proof.occurrences()) {
            all.add(new Answer.Finding(each.met(), each.empty(), each.kinds()));
        }
        int flags = (proof.whole() ? WHOLE : 0)
                | (proof.settled() ? SETTLED : 0)
                | proof.obstacle().ordinal() << OBSTACLE_SHIFT;
        List<Answer.ValueCount> missed = proof.missed().stream()
                .map(bits -> new Answer.ValueCount(FieldPreview.NULL, bits >>> 1, (bits & 1) != 0))
                .toList();
        all.add(new Answer.Finding(proof.free(), flags, missed));
        return all;
    }

    /** Returns the explanation with the proof decoded from its extra findings, and the given numbers of matches. */
    static Answer.Explanation explanation(Answer.Explanation read, long delayed, long dead) throws WireFormatException {
        List<Answer.Finding> all = read.findings();
        int demands = read.asked().wanted().isEmpty()
                ? 0
                : read.asked().wanted().get(0).demands().size();
        if (all.size() == demands) {
            return read;
        } else if (all.size() != 2 * demands + 1) {
            throw new WireFormatException("malformed reply: the explanation of why a template does not match has "
                    + all.size() + " findings for " + demands + " conditions");
        }
        Answer.Finding rest = all.get(2 * demands);
        var proof = new Answer.Proof(
                (rest.otherKind() & WHOLE) != 0,
                (rest.otherKind() & SETTLED) != 0,
                rest.missedAlone(),
                all.subList(demands, 2 * demands).stream()
                        .map(each -> new Answer.Occurrence(each.missedAlone(), each.otherKind(), each.values()))
                        .toList(),
                rest.values().stream()
                        .map(each -> each.count() << 1 | (each.resembles() ? 1 : 0))
                        .toList(),
                delayed,
                dead,
                Answer.Obstacle.values()[(int) (rest.otherKind() >> OBSTACLE_SHIFT & 3)]);
        return new Answer.Explanation(
                read.asked(),
                read.looked(),
                read.there(),
                read.fitting(),
                read.fits(),
                all.subList(0, demands),
                read.nearest(),
                read.misses(),
                read.classes(),
                read.before(),
                proof);
    }
}
