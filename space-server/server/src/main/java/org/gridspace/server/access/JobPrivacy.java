package org.gridspace.server.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.gridspace.access.Right;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.SessionView.DefinedType;
import org.gridspace.server.engine.SessionView.StoredEntry;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.Refusal;

/**
 * Keeps the {@linkplain EntryKind#hasContents contents} of other owners' jobs from a member that lacks
 * {@link Right#READ_JOBS}. A worker still gets what {@link MemberEntryRules} allows every worker. Confined to the space's thread.
 */
record JobPrivacy(Caller caller) {

    private boolean readsAll() {
        return caller.has(Right.READ_JOBS) || caller.has(Right.ADMINISTER);
    }

    /** Returns whether a template could select contents of another owner's job that the member may not read. */
    boolean forbids(EncodedTemplate template) throws AccessRefusedException {
        return !readsAll() && isForeign(caller.fieldsOf(template));
    }

    void requireReadable(EntryFields entry) throws AccessRefusedException {
        if (!readsAll() && isForeign(entry)) {
            throw refusal(entry);
        }
    }

    private boolean isForeign(EntryFields entry) {
        return entry.kind().hasContents() && !caller.controlsJobOf(entry);
    }

    /** Returns the template to read with, which skips job entries if it would also match all others. */
    EncodedTemplate narrowed(EncodedTemplate template) throws AccessRefusedException {
        EntryFields fields = caller.fieldsOf(template);
        requireReadable(fields);
        return !readsAll() && fields.kind() == EntryKind.SUPERTYPE ? caller.withoutJobEntries(template) : template;
    }

    List<EncodedTemplate> narrowed(List<EncodedTemplate> templates) throws AccessRefusedException {
        var allowed = new ArrayList<EncodedTemplate>();
        for (EncodedTemplate template : templates) {
            allowed.add(narrowed(template));
        }
        return allowed;
    }

    /** Not logged as a denial, because consoles and listings try every job. */
    AccessRefusedException refusal(EntryFields template) {
        return new AccessRefusedException(
                Refusal.DENIED,
                caller.member() + " may read entries of the class " + template.className()
                        + " only for a job of its own owner; an administrator can grant the right '" + Right.READ_JOBS
                        + "'");
    }

    /** Returns the query to answer. */
    Question narrowed(Question question) {
        String owner = caller.member().owner();
        if (readsAll()) {
            return question;
        } else if (question instanceof Question.AsOwner other) {
            return other.owner().equals(owner) ? other : new Question.AsOwner("", other.question());
        }
        return question instanceof Question.OfValues values ? new Question.AsOwner(owner, values) : question;
    }

    /** Returns whether an entry has contents of another owner's job that the member may not read. */
    boolean hides(FoundEntry entry) {
        return !readsAll() && isForeign(fieldsOf(entry));
    }

    /** Empties the logs, timings and details of other owners' past jobs, which every master may remove but not read. */
    CommandOutcome withoutHistories(CommandOutcome outcome) {
        return outcome instanceof CommandOutcome.FoundBatch batch
                        && batch.entries().stream().anyMatch(this::isHiddenHistory)
                ? new CommandOutcome.FoundBatch(
                        batch.entries().stream().map(this::emptied).toList())
                : outcome;
    }

    private boolean isHiddenHistory(FoundEntry entry) {
        return MemberEntryRules.isHistory(fieldsOf(entry).kind()) && hides(entry);
    }

    private FoundEntry emptied(FoundEntry entry) {
        return isHiddenHistory(entry)
                ? new FoundEntry(
                        entry.entryId(),
                        entry.typeId(),
                        PackedFields.pack(new byte[fieldsOf(entry).type().type().fieldCount()][]))
                : entry;
    }

    private EntryFields fieldsOf(FoundEntry entry) {
        DefinedType type = Objects.requireNonNull(caller.view().type(entry.typeId()));
        return caller.fieldsOf(new StoredEntry(type, entry.fields(), 0));
    }
}
