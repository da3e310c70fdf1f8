package org.gridspace.viewer.sight;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import net.jini.core.lease.Lease;
import net.jini.core.lease.LeaseDeniedException;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.TypeCount;
import org.gridspace.codec.ValueText;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.server.access.Right;
import org.jspecify.annotations.Nullable;

/** What somebody who looks into a space may change in it. Every method says in its exception why nothing has happened. Thread-safe; blocks. */
public final class Changes {
    private final SpaceSight sight;

    private final Permission permission;

    /** Those of that space, as far as it lets this process. */
    public Changes(SpaceSight sight) {
        this(sight, Permission.AS_THIS_PROCESS);
    }

    /** The same for somebody who may have fewer rights. */
    public Changes(SpaceSight sight, Permission permission) {
        this.permission = permission;
        this.sight = sight;
    }

    /**
     * Writes an entry of a class that the space knows; answers its number.
     *
     * @param className the class's binary name
     * @param version the number of its type, which tells versions of a class apart; 0 for any that has these fields
     * @param values texts of fields by name; a field that isn't there is null
     * @param leaseMillis how long it stays; {@link Lease#FOREVER} for ever
     */
    public long write(String className, int version, Map<String, String> values, long leaseMillis) throws Exception {
        SpaceClient space = sight.space();
        Collection<EntryType> known = version == 0
                ? SpaceSight.get(space.census()).stream().map(TypeCount::type).toList()
                : SpaceSight.get(space.onlooker().typesOf(List.of(version))).values();
        EntryType type = known.stream()
                .filter(each -> each.className().equals(className)
                        && each.fields().stream()
                                .map(EntryType.Field::name)
                                .toList()
                                .containsAll(values.keySet()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The space knows no class " + className
                        + " with the fields " + String.join(", ", values.keySet()) + "."));
        permission.requireToWrite(type);
        List<EntryType.Field> fields = type.fields();
        byte[] @Nullable [] packed = new byte[fields.size()][];
        for (int i = 0; i < packed.length; i++) {
            String text = values.get(fields.get(i).name());
            packed[i] = text == null ? null : ValueText.parse(fields.get(i).typeName(), text);
        }
        var entry = new PackedEntry(type, PackedFields.pack(packed));
        SpaceSight.get(space.writePacked(entry, leaseMillis));
        return SpaceSight.get(space.onlooker().look(new Question.Figures(), Answer.Figures.class))
                .lastEntry();
    }

    /** Takes an entry out of the space, unless somebody keeps it from others. */
    public void take(long entry) throws Exception {
        permission.require(Right.TAKE);
        Answer.Page page =
                SpaceSight.get(sight.space().onlooker().look(new Question.Inspect(entry), Answer.Page.class));
        if (page.rows().isEmpty()) {
            throw gone(entry);
        }
        Row.Hold hold = page.rows().get(0).hold();
        if (hold.keeping() != Row.Keeping.FREE) {
            String who = sight.clientName(hold.client());
            throw new IllegalArgumentException("#" + entry + " is kept from others"
                    + (who.isEmpty() ? "" : " by " + who) + " ("
                    + hold.keeping().name().toLowerCase(Locale.ROOT) + "), so it can't be taken.");
        }
        try {
            sight.space().onlooker().leaseOf(entry).cancel();
        } catch (UnknownLeaseException e) {
            throw gone(entry);
        }
    }

    /** Gives an entry another lease, from now. */
    public void renew(long entry, long leaseMillis) throws Exception {
        permission.require(Right.WRITE);
        SpaceLease lease = sight.space().onlooker().leaseOf(entry);
        try {
            lease.renew(leaseMillis);
        } catch (UnknownLeaseException | LeaseDeniedException e) {
            throw gone(entry);
        }
    }

    /** Ends a request that waits, of whichever client. */
    public void cancel(long request) throws Exception {
        cutShort(true, request);
    }

    /** Undoes a transaction, of whichever client. */
    public void abort(long transaction) throws Exception {
        cutShort(false, transaction);
        Answer.Transactions after = SpaceSight.get(
                sight.space().onlooker().look(new Question.Transactions(transaction - 1), Answer.Transactions.class));
        boolean goesOn = after.transactions().stream()
                .anyMatch(each ->
                        each.transaction() == transaction && !each.entries().isEmpty());
        if (goesOn) {
            throw new IllegalArgumentException(
                    "The space has promised another transaction manager that it can commit this one: only that one can end it.");
        }
    }

    private void cutShort(boolean waits, long number) throws Exception {
        permission.require(Right.ADMINISTER);
        try {
            SpaceSight.get(sight.space().onlooker().cutShort(waits, number));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RequestRefused && RequestRefused.denialOf(e) == null) {
                throw new IllegalArgumentException("It has ended already.", e);
            }
            throw e;
        }
    }

    private static IllegalArgumentException gone(long entry) {
        return new IllegalArgumentException("#" + entry + " isn't there any more.");
    }

    /** A change as a future that is complete. */
    @FunctionalInterface
    public interface Change {
        /** Makes it. */
        void make() throws Exception;
    }

    /** Makes a change here and now. */
    @SuppressWarnings("checkstyle:IllegalCatch") // whatever went wrong is the answer
    public static CompletableFuture<Map<String, Boolean>> made(Change change) {
        try {
            change.make();
            return CompletableFuture.completedFuture(Map.of("done", true));
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            return CompletableFuture.failedFuture(e);
        }
    }
}
