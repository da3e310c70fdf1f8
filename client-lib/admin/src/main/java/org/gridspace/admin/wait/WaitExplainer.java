package org.gridspace.admin.wait;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.gridspace.admin.field.ConditionFormat;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.finding.Finding;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;

/**
 * Explains why a request is blocked, based on the space's analysis of its template. The possible causes are tried in
 * order: a matching entry that is held, delayed or dead; a class that is unknown or has different fields; and then the
 * causes of {@link NoMatchAnalyzer}. Immutable.
 */
public final class WaitExplainer {
    private static final long LONG_MILLIS = 60_000;

    private final Answer.Explanation found;
    private final SearchFindings findings;
    private final Map<Integer, EntryType> types;
    private final LongFunction<String> clients;
    private final long now;
    private final CommandHints commands;
    private final EntryClassNamer naming;

    /**
     * Creates an explainer.
     *
     * @param found the space's analysis
     * @param className the requested class name, used if the space does not know the class
     * @param types the entry types for all type IDs in the analysis
     * @param clients returns the client name for a session
     * @param now space time in milliseconds
     */
    public WaitExplainer(
            Answer.Explanation found,
            String className,
            Map<Integer, EntryType> types,
            LongFunction<String> clients,
            long now,
            CommandHints commands) {
        this.found = found;
        this.types = types;
        this.clients = clients;
        this.now = now;
        this.commands = commands;
        this.naming = new EntryClassNamer(found, types, className);
        this.findings = new SearchFindings(found, naming.otherVersion().isPresent());
    }

    /** Returns the IDs of the types that are needed to explain an analysis. */
    public static Collection<Integer> typesIn(Answer.Explanation found) {
        Set<Integer> types = new HashSet<>();
        found.asked().wanted().forEach(wanted -> types.add(wanted.type()));
        found.classes().forEach(figures -> types.add(figures.type()));
        found.fitting().forEach(row -> types.add(row.type()));
        found.nearest().forEach(row -> types.add(row.type()));
        return types;
    }

    /** Returns the diagnosis. */
    public WaitDiagnosis verdict() {
        WaitCause cause = cause();
        return verdict(Finding.of(
                "", cause.level(), DiagnosisClaim.text(cause.claims()), DiagnosisClaim.text(cause.more()), remedy()));
    }

    private String remedy() {
        if (found.proof().obstacle() == Answer.Obstacle.PAUSE) {
            return commands.forSpace("queues") + " shows the paused classes, and its subcommand resume ends a pause.";
        }
        return found.proof().dead() == 0
                ? ""
                : commands.forSpace("dead") + " lists the dead entries, and can revive or remove them.";
    }

    public CommandHints commands() {
        return commands;
    }

    /** Returns a diagnosis with the same evidence, but with a cause that the caller has determined from other information. */
    public WaitDiagnosis verdict(Finding cause) {
        var evidence = new DiagnosisEvidence(findings, types);
        List<String> fields = evidence.columns();
        String facts = (cause.evidence() + " " + DiagnosisClaim.text(circumstances(cause.level()))).strip();
        return new WaitDiagnosis(
                Finding.of(cause.cause(), cause.level(), cause.title(), facts, cause.remedy()),
                (found.asked().takes() ? "take " : "read ") + naming.simpleName() + " · "
                        + ConditionFormat.brief(findings.demands()),
                ConditionFormat.arguments(naming.className(), findings.demands()),
                fields,
                evidence.nearest(fields),
                evidence.checks(naming));
    }

    /** Returns the cause with all of its claims. */
    WaitCause claims() {
        WaitCause cause = cause();
        return new WaitCause(
                cause.level(),
                cause.claims(),
                Stream.concat(cause.more().stream(), circumstances(cause.level()).stream())
                        .toList());
    }

    private List<DiagnosisClaim> circumstances(String level) {
        List<DiagnosisClaim> more = new ArrayList<>();
        if (found.there() > 0) {
            naming.otherVersion()
                    .map(other -> new EntryClassClaim.AlsoVersion(
                            naming.simpleName(),
                            other.type(),
                            other.entries(),
                            naming.difference(naming.type(other.type()))))
                    .ifPresent(more::add);
        }
        if (found.asked().wanted().size() > 1) {
            more.add(new WaitClaim.OneOf(found.asked().wanted().size()));
        }
        if (findings.isWait()) {
            more.add(waited(level));
        }
        return more;
    }

    private DiagnosisClaim waited(String level) {
        Answer.Wait asked = found.asked();
        long since = asked.sinceMillis() == 0 ? -1 : Math.max(0, now - asked.sinceMillis());
        long left = asked.untilMillis() == Long.MAX_VALUE ? -1 : Math.max(0, asked.untilMillis() - now);
        return new WaitClaim.Waited(
                clients.apply(asked.client()), since, left, level.equals(Finding.BAD) && since > LONG_MILLIS);
    }

    private WaitCause cause() {
        WaitCause cause = found.fits() > 0
                ? HeldEntryAnalyzer.of(findings, naming.name(), clients, now)
                : found.there() == 0 ? noEntries() : new NoMatchAnalyzer(findings, naming).cause();
        boolean isOneOfSeveral =
                found.asked().wanted().size() > 1 && cause.level().equals(Finding.BAD);
        return isOneOfSeveral ? new WaitCause(Finding.OK, cause.claims(), cause.more()) : cause;
    }

    /** Returns the cause for the case that the space has no entry of the requested class version. */
    private WaitCause noEntries() {
        Optional<Answer.TypeFigures> version = naming.otherVersion();
        if (version.isPresent()) {
            return otherFields(version.get());
        }
        return found.classes().stream()
                .filter(each -> each.entries() > 0)
                .findFirst()
                .map(this::otherClass)
                .orElseGet(() -> naming.isKnown()
                        ? new WaitCause(Finding.OK, new EntryClassClaim.None(naming.simpleName()))
                        : new WaitCause(Finding.BAD, new EntryClassClaim.UnknownClass(naming.simpleName())));
    }

    private WaitCause otherFields(Answer.TypeFigures other) {
        ClassVersionDiff.Difference difference = naming.difference(naming.type(other.type()));
        return new WaitCause(
                Finding.BAD,
                new EntryClassClaim.OtherFields(naming.simpleName(), other.type(), difference),
                new EntryClassClaim.OfVersion(other.type(), other.entries()),
                new DiagnosisClaim.Advice(
                        "A template for a different version of the class does not match these entries."));
    }

    private WaitCause otherClass(Answer.TypeFigures other) {
        String otherName = naming.type(other.type()).className();
        return new WaitCause(
                Finding.BAD,
                new EntryClassClaim.OtherClass(naming.simpleName(), other.entries(), other.type(), otherName),
                new DiagnosisClaim.Advice("The template probably should use that class."));
    }
}
