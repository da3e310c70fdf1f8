package org.gridspace.server.log;

import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.RenewTransactions;
import org.gridspace.wire.Request;

/**
 * Generates commands of every kind, with arbitrary values. The kinds are found by reflection, so that none is missed.
 */
final class RandomCommands {
    private static final int LONGEST = 40;
    private final Random random;
    private final List<Class<?>> kinds = kinds();

    RandomCommands(Random random) {
        this.random = random;
    }

    /** Returns all command record classes. For session commands, returns the request classes instead. */
    static List<Class<?>> kinds() {
        var kinds = new ArrayList<Class<?>>();
        collect(Command.class, kinds);
        return kinds;
    }

    private static void collect(Class<?> type, List<Class<?>> kinds) {
        if (type == Command.OfSession.class) {
            collect(Operation.class, kinds);
        } else if (!type.isRecord()) {
            for (Class<?> each : type.getPermittedSubclasses()) {
                collect(each, kinds);
            }
        } else if (!kinds.contains(type)) {
            kinds.add(type);
        }
    }

    Command next() {
        Class<?> kind = kinds.get(random.nextInt(kinds.size()));
        if (kind == HeapRequest.RenewHeap.class) {
            var heap = new HeapId(number(), number());
            return new Command.OfSession(natural(), new HeapRequest.RenewHeap(Math.max(1, number()), heap, natural()));
        } else if (isOnlyAWireMessage(kind)) {
            long sequence = Math.max(1, number());
            return new Command.OfSession(
                    natural(),
                    kind == RenewTransactions.class ? renewTransactions(sequence) : claimRequest(kind, sequence));
        }
        Object made = record(kind);
        return made instanceof Operation request ? new Command.OfSession(number(), request) : (Command) made;
    }

    /** The log stores these requests only as wire messages, which have no negative numbers and no sequence number 0. */
    private static boolean isOnlyAWireMessage(Class<?> kind) {
        return kind == RenewTransactions.class
                || kind == HeapRequest.RenewHeap.class
                || ClaimRequest.class.isAssignableFrom(kind);
    }

    private Operation renewTransactions(long sequence) {
        var renewals = new ArrayList<RenewTransactions.Renewal>();
        for (int i = random.nextInt(5); i > 0; i--) {
            renewals.add(new RenewTransactions.Renewal(natural(), natural()));
        }
        return new RenewTransactions(sequence, renewals);
    }

    private Operation claimRequest(Class<?> kind, long sequence) {
        var template = new EncodedTemplate(random.nextInt(10_000), (byte[]) value(byte[].class, byte[].class));
        if (kind == ClaimRequest.Claim.class) {
            var retry = new RetryPolicy(random.nextInt(Integer.MAX_VALUE), natural(), natural());
            int most = RequestLimits.CLAIMED_ENTRIES + 1;
            int field = random.nextInt(3) - 1;
            return new ClaimRequest.Claim(
                    sequence,
                    template,
                    natural(),
                    retry,
                    random.nextInt(most),
                    random.nextInt(most),
                    field,
                    field > 0 ? 1 + random.nextInt(3) : 1);
        } else if (kind == ClaimRequest.Release.class) {
            var how = (ClaimRequest.Release.Kind) value(ClaimRequest.Release.Kind.class, kind);
            return new ClaimRequest.Release(sequence, natural(), how, natural(), text().replaceAll("\\p{Cs}", "?"));
        } else if (kind == ClaimRequest.WriteAfter.class) {
            var entry = new NewEntry(template.typeId(), template.fields(), natural());
            return new ClaimRequest.WriteAfter(sequence, entry, natural());
        } else if (kind == ClaimRequest.WriteIf.class) {
            var entry = new NewEntry(template.typeId(), template.fields(), natural());
            var unless =
                    Collections.nCopies(random.nextInt(3), new ConditionalEntry.Unless(template, random.nextBoolean()));
            var conditional = new ConditionalEntry(entry, natural(), unless, random.nextBoolean() ? entry : null);
            return new ClaimRequest.WriteIf(sequence, natural(), Collections.nCopies(random.nextInt(3), conditional));
        } else if (kind == ClaimRequest.Remove.class) {
            return new ClaimRequest.Remove(sequence, template, natural());
        } else if (kind == ClaimRequest.Throttle.class) {
            var how = (ClaimRequest.Throttle.Kind) value(ClaimRequest.Throttle.Kind.class, kind);
            return new ClaimRequest.Throttle(sequence, "a.B" + natural(), how, random.nextInt(1_000), natural());
        } else if (kind == ClaimRequest.EndDelay.class) {
            var how = (ClaimRequest.EndDelay.Kind) value(ClaimRequest.EndDelay.Kind.class, kind);
            return new ClaimRequest.EndDelay(sequence, template, natural(), natural(), how);
        } else if (kind == ClaimRequest.GiveBack.class) {
            return new ClaimRequest.GiveBack(sequence, natural(), natural(), new long[] {natural()}, "r" + natural());
        } else if (kind == ClaimRequest.Count.class) {
            return new ClaimRequest.Count(sequence, template);
        } else if (kind == ClaimRequest.Replace.class) {
            return new ClaimRequest.Replace(sequence, natural(), template.fields());
        } else if (kind == ClaimRequest.ListDead.class) {
            return new ClaimRequest.ListDead(sequence, template, natural());
        }
        return new ClaimRequest.Revive(sequence, template, natural(), natural(), random.nextBoolean());
    }

    private long natural() {
        return number() & Long.MAX_VALUE;
    }

    private Object record(Class<?> type) {
        if (type == ServiceCommand.RaiseLevel.class) {
            return new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST); // unknown levels are rejected
        }
        try {
            RecordComponent[] components = type.getRecordComponents();
            var types = new Class<?>[components.length];
            var values = new Object[components.length];
            for (int i = 0; i < components.length; i++) {
                types[i] = components[i].getType();
                boolean mayLack = type == ServiceCommand.Adopted.class && types[i] == SessionId.class;
                values[i] = mayLack && random.nextBoolean() ? null : value(types[i], components[i].getGenericType());
            }
            var constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private Object value(Class<?> type, Type generic) {
        if (type == long.class || type == Long.class) {
            return number();
        } else if (type == int.class) {
            return (int) number();
        } else if (type == boolean.class) {
            return random.nextBoolean();
        } else if (type == String.class) {
            return text();
        } else if (type == byte[].class) {
            byte[] bytes = new byte[random.nextInt(random.nextInt(20) == 0 ? 5_000 : LONGEST)];
            random.nextBytes(bytes);
            return bytes;
        } else if (type == long[].class) {
            return random.longs(random.nextInt(LONGEST)).toArray();
        } else if (type == EntryType.class) {
            return type();
        } else if (type == Request.class) {
            var asked = new ArrayList<Class<?>>();
            collect(Operation.class, asked);
            asked.remove(Request.Guarded.class);
            asked.removeIf(RandomCommands::isOnlyAWireMessage);
            return record(asked.get(random.nextInt(asked.size())));
        } else if (type == Comparison.class) { // a request with an order is only ever a wire message
            return Comparison.values()[random.nextInt(Comparison.ORDER.ordinal())];
        } else if (type.isEnum()) {
            return type.getEnumConstants()[random.nextInt(type.getEnumConstants().length)];
        } else if (type == List.class) {
            Class<?> element = (Class<?>) ((ParameterizedType) generic).getActualTypeArguments()[0];
            var list = new ArrayList<Object>();
            for (int i = random.nextInt(5); i > 0; i--) {
                list.add(value(element, element));
            }
            return list;
        } else if (type == HeapStep.class) {
            return ((HeapStep) record(type)).of(0);
        } else if (type.isSealed()) {
            var sorts = new ArrayList<Class<?>>();
            collect(type, sorts);
            return record(sorts.get(random.nextInt(sorts.size())));
        }
        return record(type);
    }

    private long number() {
        return switch (random.nextInt(4)) {
            case 0 -> random.nextInt(300);
            case 1 -> random.nextLong();
            case 2 -> Long.MAX_VALUE - random.nextInt(2);
            default -> random.nextLong() >>> random.nextInt(64);
        };
    }

    private String text() {
        var text = new StringBuilder();
        for (int i = 1 + random.nextInt(LONGEST); i > 0; i--) {
            text.append((char) (random.nextBoolean() ? ' ' + random.nextInt(90) : random.nextInt(1 << 16)));
        }
        return text.toString();
    }

    private EntryType type() {
        var levels = new ArrayList<EntryType.Level>();
        for (int i = random.nextInt(4); i > 0; i--) {
            var fields = new ArrayList<EntryType.Field>();
            for (int f = random.nextInt(4); f > 0; f--) {
                fields.add(0, new EntryType.Field((char) ('a' + f) + text(), text()));
            }
            levels.add(new EntryType.Level(i + text(), fields));
        }
        return new EntryType(levels);
    }

    /** Returns whether two commands, or parts of commands, are deeply equal. */
    static boolean same(Object one, Object other) {
        if (one == null || other == null || one.getClass() != other.getClass()) {
            return one == other || one instanceof List<?> && other instanceof List<?> && sameList(one, other);
        } else if (one.getClass().isArray()) {
            boolean same = Array.getLength(one) == Array.getLength(other);
            for (int i = 0; same && i < Array.getLength(one); i++) {
                same = Objects.equals(Array.get(one, i), Array.get(other, i));
            }
            return same;
        } else if (one instanceof List<?>) {
            return sameList(one, other);
        }
        return one instanceof Record && !(one instanceof EntryType) ? sameRecord(one, other) : one.equals(other);
    }

    private static boolean sameList(Object one, Object other) {
        List<?> mine = (List<?>) one;
        List<?> its = (List<?>) other;
        boolean same = mine.size() == its.size();
        for (int i = 0; same && i < mine.size(); i++) {
            same = same(mine.get(i), its.get(i));
        }
        return same;
    }

    private static boolean sameRecord(Object one, Object other) {
        try {
            for (RecordComponent component : one.getClass().getRecordComponents()) {
                var accessor = component.getAccessor();
                accessor.setAccessible(true);
                if (!same(accessor.invoke(one), accessor.invoke(other))) {
                    return false;
                }
            }
            return true;
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
