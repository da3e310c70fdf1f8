package org.gridspace.admin.wait;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gridspace.admin.field.ConditionFormat;
import org.gridspace.admin.field.FieldValueFormat;
import org.gridspace.admin.finding.Finding;
import org.gridspace.common.QuantityFormat;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Row;

/**
 * Builds the supporting details of a diagnosis: a table of the closest entries and a list of the checks that were made.
 * Immutable.
 */
final class DiagnosisEvidence {
    private final SearchFindings findings;
    private final Answer.Explanation found;
    private final Map<Integer, EntryType> types;
    private final List<Answer.Demand> demands;
    private final List<Row> rows;

    DiagnosisEvidence(SearchFindings findings, Map<Integer, EntryType> types) {
        this.findings = findings;
        this.found = findings.found();
        this.types = types;
        this.demands = findings.demands();
        this.rows = found.fits() > 0 ? found.fitting() : found.nearest();
    }

    /** Returns the column names, starting with the fields that have conditions. */
    List<String> columns() {
        var columns = new ArrayList<>(
                demands.stream().map(Answer.Demand::field).distinct().toList());
        for (Row row : rows) {
            for (String name : names(row)) {
                if (!columns.contains(name)) {
                    columns.add(name);
                }
            }
        }
        return columns;
    }

    private List<String> names(Row row) {
        return types.getOrDefault(row.type(), EntryType.ANY).fields().stream()
                .map(EntryType.Field::name)
                .toList();
    }

    /** Returns the table rows: first the conditions, then the entries. */
    List<WaitDiagnosis.NearestEntry> nearest(List<String> columns) {
        if (rows.isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<WaitDiagnosis.NearestEntry>();
        lines.add(new WaitDiagnosis.NearestEntry(
                0, columns.stream().map(this::asked).toList(), List.of()));
        for (int i = 0; i < rows.size(); i++) {
            lines.add(near(i, columns));
        }
        return lines;
    }

    private String asked(String column) {
        return demands.stream()
                .filter(demand -> demand.field().equals(column))
                .map(demand -> demand.comparison() == Filter.Comparison.IS
                        ? FieldValueFormat.of(demand.value()).readable()
                        : ConditionFormat.brief(List.of(demand)).substring(column.length() + 1))
                .collect(Collectors.joining(", "));
    }

    private WaitDiagnosis.NearestEntry near(int at, List<String> columns) {
        Row row = rows.get(at);
        List<String> names = names(row);
        var cells = new ArrayList<String>();
        var hits = new ArrayList<Integer>();
        for (int column = 0; column < columns.size(); column++) {
            int place = names.lastIndexOf(columns.get(column));
            FieldPreview cell = place < 0 || place >= row.cells().size()
                    ? FieldPreview.NULL
                    : row.cells().get(place);
            cells.add(FieldValueFormat.of(cell).readable());
            if (found.fits() == 0 && isMissed(at, columns.get(column), cell)) {
                hits.add(column);
            }
        }
        return new WaitDiagnosis.NearestEntry(row.entry(), cells, hits);
    }

    private boolean isMissed(int at, String field, FieldPreview cell) {
        for (int i = 0; i < demands.size(); i++) {
            if (demands.get(i).field().equals(field) && findings.misses(at, i, cell)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the checks that were made, with their results. */
    List<WaitDiagnosis.Check> checks(EntryClassNamer naming) {
        var checks = new ArrayList<WaitDiagnosis.Check>();
        String all = findings.isWhole()
                ? QuantityFormat.count(found.there())
                : QuantityFormat.count(found.looked()) + " of " + QuantityFormat.count(found.there()) + " checked";
        String others = naming.otherVersion()
                .map(version -> ", and " + QuantityFormat.count(version.entries()) + " of another version")
                .orElse("");
        checks.add(new WaitDiagnosis.Check(
                found.there() > 0 ? Finding.OK : Finding.WARN,
                "Entries of the class " + naming.simpleName(),
                all + others));
        for (int i = 0; i < demands.size() && found.there() > 0; i++) {
            if (findings.met(i) >= 0) {
                checks.add(new WaitDiagnosis.Check(
                        findings.met(i) == 0 ? Finding.BAD : Finding.OK,
                        ConditionFormat.brief(List.of(demands.get(i))),
                        met(findings.met(i))));
            }
        }
        checks.add(new WaitDiagnosis.Check(
                found.fits() > 0 ? Finding.WARN : Finding.OK, "Entries that match", matching()));
        if (findings.isWait()) {
            checks.add(new WaitDiagnosis.Check(
                    found.before() > 0 ? Finding.WARN : Finding.OK,
                    "Competing takes that have waited longer",
                    found.before() > 0 ? QuantityFormat.count(found.before()) : "none"));
        }
        return checks;
    }

    private String met(long count) {
        return (count == 0 ? "none" : QuantityFormat.count(count)) + " of the " + QuantityFormat.count(found.looked())
                + (findings.counted().all() ? "" : " checked");
    }

    private String matching() {
        if (found.fits() == 0) {
            return findings.matching().all() ? "none" : "none of those checked";
        }
        long free = found.proof().free();
        return (findings.matching().all() ? "" : "at least ")
                + QuantityFormat.count(found.fits())
                + (free == 0
                        ? ", held by others"
                        : free == found.fits() ? "" : ", " + QuantityFormat.count(free) + " of them available");
    }
}
