package org.gridspace.codec;

import com.esotericsoftware.kryo.io.KryoBufferOverflowException;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.jspecify.annotations.Nullable;

/**
 * Converts entries, and records used as entries, to bytes and back.
 *
 * <p>Each public field is encoded separately, so an object shared by two fields is decoded as two objects. Two field
 * values match if their bytes are equal. Equal values have equal bytes, regardless of the insertion order of a
 * {@link java.util.HashMap} or of how references are shared. A value's class and a decimal's scale are part of the
 * encoding: an {@code ArrayList} never matches a {@code LinkedList}, and the decimal 1.0 does not match 1.00.
 *
 * <p>The following values are stored with Java serialization. They match by their serialized bytes, which can differ
 * for equal values.
 *
 * <ul>
 *   <li>Instances of classes that customize their serialization ({@code writeObject}, {@code readResolve},
 *       {@code Externalizable} and so on).
 *   <li>Instances of classes, other than records, that have no no-arg constructor.
 *   <li>Instances of JDK classes other than the common value and collection classes.
 *   <li>Values that contain cycles or are nested more than 256 levels deep.
 * </ul>
 *
 * <p>Decoding instantiates trusted classes. Other classes are instantiated only if they are passive data (see
 * {@code AllowList}). The trusted classes are:
 *
 * <ul>
 *   <li>JDK value and collection classes.
 *   <li>Classes from the code source (jar or directory) of an entry class that this codec has packed or described.
 *   <li>The types that the fields of these entry classes declare, directly or inside records, and their serialized forms.
 *   <li>Classes listed in the system property {@code gridspace.allow} when the codec is created. The property is a
 *       comma-separated list of class names and {@code package.**} patterns.
 * </ul>
 *
 * <p>A list, set or map that this codec could not read back is stored as an equal collection of the JDK, if the entry
 * class declares it with an interface. {@link #packToWrite} refuses any other such value.
 *
 * <p>Entry classes themselves only need to implement {@link Entry}.
 *
 * <p>Thread-safe. {@link #pack} never modifies its argument.
 */
public final class EntryCodec {
    private final AllowList allowed = new AllowList(System.getProperty(AllowList.PROPERTY));
    private final CodecWarnings warnings;
    private final EntryClassRegistry classes;
    private final ThreadLocal<ValueWriter> writers =
            ThreadLocal.withInitial(() -> new ValueWriter(EncoderSelector::of));

    /** Creates a codec that does not know any entry class yet. */
    public EntryCodec() {
        this(CodecWarnings.logged());
    }

    EntryCodec(CodecWarnings warnings) {
        this.warnings = warnings;
        classes = new EntryClassRegistry(allowed);
    }

    /**
     * Returns the entry type of an entry class or a record class.
     *
     * @throws IllegalArgumentException if the class is not a record and it is not public, has no public no-arg
     *     constructor, or has a public primitive field
     */
    public EntryType typeOf(Class<?> entryClass) {
        return classes.planOf(entryClass).type();
    }

    /**
     * Returns the declared types of the fields of a class, in the order of {@link #typeOf}. Only records can have
     * primitive fields.
     */
    public List<Class<?>> fieldTypesOf(Class<?> entryClass) {
        EntryClassMetadata plan = classes.planOf(entryClass);
        var types = new ArrayList<Class<?>>();
        for (int i = 0; i < plan.fieldCount(); i++) {
            types.add(plan.fieldType(i));
        }
        return types;
    }

    /**
     * Packs an entry or a template. A {@code null} template becomes {@link PackedEntry#ANY}, which matches every entry.
     *
     * @throws IllegalArgumentException if the class violates the rules of {@link #typeOf}
     * @throws UnstorableValue if a field value is not serializable, is nested too deeply or is larger than
     *     {@value PackedFields#MAX_BYTES} bytes; the message names the field
     */
    public PackedEntry pack(@Nullable Entry entryOrTemplate) {
        if (entryOrTemplate == null) {
            return PackedEntry.ANY;
        }
        return pack(planOfEntry(entryOrTemplate), entryOrTemplate, false);
    }

    private EntryClassMetadata planOfEntry(Entry entry) {
        EntryClassMetadata plan = classes.planOf(entry.getClass());
        if (plan.isRecord()) {
            throw new IllegalArgumentException(
                    "entry class " + plan.entryClass().getName()
                            + " is a record, so it has no public no-arg constructor; use TypedSpace for records");
        }
        return plan;
    }

    /** Allows the given class, and all other classes from its code source, as values in unpacked entries. */
    public void trust(Class<?> valueClass) {
        allowed.addSourceOf(valueClass);
    }

    /** Returns whether instances of the class may be decoded at any position in an entry. */
    public boolean isTrusted(Class<?> valueClass) {
        return allowed.permits(valueClass);
    }

    /**
     * Packs an entry or a record. The components of a record are its fields. In a template, a null component matches
     * any value.
     *
     * @throws IllegalArgumentException see {@link #pack}
     * @throws UnstorableValue see {@link #pack}
     */
    public PackedEntry packObject(Object recordOrEntry) {
        return pack(classes.planOf(recordOrEntry.getClass()), recordOrEntry, false);
    }

    /**
     * Packs a record or an entry that the typed API writes.
     *
     * @throws UnstorableValue also if the entry would not come back as it is; the message names the field
     */
    public PackedEntry packToWrite(Object recordOrEntry) {
        EntryClassMetadata plan = classes.planOf(recordOrEntry.getClass());
        plan.requireAllDataStored(recordOrEntry);
        return pack(plan, recordOrEntry, true);
    }

    /**
     * Like {@link #packToWrite}, for the JavaSpaces API. Its specification lets an entry have fields that are not stored, so
     * these are refused only if the entry has no others.
     */
    public PackedEntry packEntryToWrite(Entry entry) {
        EntryClassMetadata plan = planOfEntry(entry);
        if (plan.storesNothing()) {
            plan.requireAllDataStored(entry);
        }
        return pack(plan, entry, true);
    }

    private PackedEntry pack(EntryClassMetadata plan, Object entry, boolean mustComeBack) {
        ValueWriter out = writers.get();
        if (!out.begin()) {
            out = new ValueWriter(EncoderSelector::of);
        }
        try {
            ReadabilityCheck check = checkFor(plan);
            out.checkWith(check);
            int[] ends = new int[plan.fieldCount()];
            for (int i = 0; i < ends.length; i++) {
                write(out, plan, i, plan.get(entry, i), mustComeBack ? check : null);
                ends[i] = out.position();
            }
            return new PackedEntry(plan.type(), PackedFields.pack(out.getBuffer(), ends));
        } finally {
            out.end();
        }
    }

    private ReadabilityCheck checkFor(EntryClassMetadata plan) {
        return new ReadabilityCheck(new ClassResolver(allowed, plan.entryClass()), plan.declaredTypes());
    }

    /**
     * Encodes a single value in the same way as a field of an entry.
     *
     * @throws UnstorableValue if the value cannot be stored
     */
    public byte[] encode(Object value) {
        return encode(value, TargetType.ANY, null);
    }

    /**
     * Encodes the value with which a condition compares a field.
     *
     * @throws IllegalArgumentException if the value cannot be stored, or a space cannot tell what is equal to it
     */
    public byte[] encodeFor(Class<?> entryClass, int field, Object value) {
        EntryClassMetadata plan = classes.planOf(entryClass);
        ReadabilityCheck check = checkFor(plan);
        check.compare(value);
        byte[] encoded = encode(value, plan.target(field), check);
        if (check.problem() != null) {
            throw new IllegalArgumentException(entryClass.getName() + "." + plan.fieldName(field)
                    + " cannot be compared with this value: " + check.problem()
                    + ". Select by a simpler field, or filter the entries in the program");
        }
        return encoded;
    }

    /** Encodes each field of a template that is not null like {@link #encodeFor}. */
    public byte[] @Nullable [] encodeFields(Object template) {
        EntryClassMetadata plan = classes.planOf(template.getClass());
        byte[] @Nullable [] values = new byte[plan.fieldCount()][];
        for (int i = 0; i < values.length; i++) {
            Object value = plan.get(template, i);
            values[i] = value == null
                    ? null
                    : plan.type().isJobEntry() ? encode(value) : encodeFor(template.getClass(), i, value);
        }
        return values;
    }

    private static byte[] encode(Object value, TargetType type, @Nullable ReadabilityCheck check) {
        try (var out = new ValueWriter(EncoderSelector::of)) {
            out.checkWith(check);
            writeValue(out, value, type);
            return out.toBytes();
        } catch (UnwritableValueException | KryoBufferOverflowException | StackOverflowError e) {
            throw new UnstorableValue("cannot store the value: " + e.getMessage(), e);
        }
    }

    private static void writeValue(ValueWriter out, Object value, TargetType type) {
        int start = out.position();
        try {
            out.putScoped(value, type);
        } catch (ValueWriter.CyclicOrTooDeepException e) {
            out.rewind(start);
            JavaSerializationCodec.writeStream(out, value);
        }
    }

    /** Returns whether a result of {@link #encode} has a type whose encoded bytes sort in {@code compareTo} order. */
    public static boolean isOrdered(byte[] encoded) {
        int tag = encoded[0];
        return tag >= TypeTag.BYTE && tag <= TypeTag.BIG_DECIMAL || tag >= TypeTag.STRING && tag <= TypeTag.YEAR_MONTH;
    }

    private static void write(
            ValueWriter out,
            EntryClassMetadata plan,
            int index,
            @Nullable Object value,
            @Nullable ReadabilityCheck enforced) {
        if (value == null) {
            return;
        }
        try {
            writeValue(out, value, plan.target(index));
            if (enforced != null) {
                enforced.requireReadable();
            }
        } catch (UnwritableValueException e) {
            throw new UnstorableValue(
                    "entry class " + plan.entryClass().getName() + ", " + e.describe(plan.fieldName(index)), e);
        } catch (StackOverflowError e) {
            throw new UnstorableValue(
                    "entry class " + plan.entryClass().getName() + ", field " + plan.fieldName(index)
                            + ": the value is nested too deeply for this thread's stack",
                    e);
        } catch (KryoBufferOverflowException e) {
            throw new UnstorableValue(
                    "entry class " + plan.entryClass().getName() + ": field " + plan.fieldName(index)
                            + " makes the entry larger than the limit of " + PackedFields.MAX_BYTES + " bytes",
                    e);
        }
    }

    /**
     * Reconstructs the entry that was passed to {@link #pack}.
     *
     * <p>If the entry was written by a version of the class with different fields, only the fields common to both
     * versions are read. Fields that exist only in the local class are set to {@code null}, even if the constructor
     * initializes them, which is consistent with template matching. Fields that exist only in the written entry are
     * dropped, with a warning unless the class declares their removal. A number whose field has changed its type is converted if the result is exactly equal. Any other value
     * that does not have the declared type cannot be decoded.
     *
     * @throws IllegalArgumentException if {@code packed} is {@link PackedEntry#ANY}, which does not represent an entry
     * @throws UnusableEntryException if the class is not found, has different superclasses or cannot be instantiated;
     *     the exception then has one nested exception and no partial entry. Also thrown if fields cannot be decoded; it
     *     then has their names, one nested exception per field, and a partial entry in which these fields are
     *     {@code null}
     */
    public Entry unpack(PackedEntry packed) throws UnusableEntryException {
        EntryClassRegistry.DecodingPlan reading = readingOf(packed);
        if (reading.plan().isRecord()) {
            throw new UnusableEntryException(
                    new UnreadableValue(reading.plan().entryClass().getName() + " is a record, not an Entry"));
        }
        return (Entry) unpack(reading, packed, DroppedValues.Rule.WARN);
    }

    /**
     * Reconstructs the entry or record that was passed to {@link #packObject}. If a field of a record cannot be
     * decoded, no partial record is created. A record that was written with different components is treated as in
     * {@link #unpack}; missing primitive components are 0 or {@code false}.
     *
     * @throws IllegalArgumentException see {@link #unpack}
     * @throws UnusableEntryException see {@link #unpack}; for a record, it contains the exception of the first field
     *     that failed. It contains a {@link ClassVersionMismatch} if a class would both drop a value and lack one
     */
    public Object unpackObject(PackedEntry packed) throws UnusableEntryException {
        return unpack(readingOf(packed), packed, DroppedValues.Rule.REFUSE_RENAME);
    }

    /** Like {@link #unpackObject}, but drops no value unless the class declares its removal. */
    public Object unpackWhole(PackedEntry packed) throws UnusableEntryException {
        return unpack(readingOf(packed), packed, DroppedValues.Rule.REFUSE);
    }

    private EntryClassRegistry.DecodingPlan readingOf(PackedEntry packed) throws UnusableEntryException {
        if (packed.type().levels().isEmpty()) {
            throw new IllegalArgumentException(
                    "cannot create an entry object from the null template, which has no class and no fields");
        }
        return classes.find(packed.type());
    }

    private Object unpack(EntryClassRegistry.DecodingPlan reading, PackedEntry packed, DroppedValues.Rule rule)
            throws UnusableEntryException {
        Class<?> entryClass = reading.plan().entryClass();
        var dropped = new DroppedValues(rule, entryClass, warnings);
        Object entry;
        try {
            byte[] fields = reading.fieldsOf(packed, dropped);
            var in = new ValueReader(fields, new ClassResolver(allowed, entryClass, dropped));
            entry = reading.plan().isRecord() ? unpackRecord(reading, fields, in) : unpackEntry(reading, fields, in);
        } catch (IllegalArgumentException e) {
            throw new UnusableEntryException(e);
        } catch (UnusableEntryException e) {
            dropped.requireAllowed(); // a constructor may have failed because a value is missing
            throw e;
        }
        dropped.requireAllowed();
        return entry;
    }

    private static Object unpackRecord(EntryClassRegistry.DecodingPlan reading, byte[] bytes, ValueReader in)
            throws UnusableEntryException {
        EntryClassMetadata plan = reading.plan();

        @Nullable Object[] values = new @Nullable Object[plan.fieldCount()];
        int at = 0;
        try {
            for (int i = 0; i < values.length; i++) {
                int start = PackedFields.valueStart(bytes, at);
                at = PackedFields.next(bytes, at);
                values[i] = reading.read(in, i, start, at);
            }
            return plan.record(values);
        } catch (UnreadableValue e) {
            throw new UnusableEntryException(e.reported());
        } catch (InvocationTargetException e) {
            throw new UnusableEntryException(e.getCause() == null ? e : e.getCause());
        } catch (IllegalArgumentException | LinkageError e) {
            throw new UnusableEntryException(e);
        }
    }

    private static Entry unpackEntry(EntryClassRegistry.DecodingPlan reading, byte[] fields, ValueReader in)
            throws UnusableEntryException {
        Entry entry;
        try {
            entry = reading.plan().create();
        } catch (InvocationTargetException e) {
            throw new UnusableEntryException(e.getCause() == null ? e : e.getCause());
        } catch (LinkageError e) {
            throw new UnusableEntryException(e);
        }
        fill(entry, reading, fields, in);
        return entry;
    }

    private static void fill(Entry entry, EntryClassRegistry.DecodingPlan reading, byte[] bytes, ValueReader in)
            throws UnusableEntryException {
        EntryClassMetadata plan = reading.plan();
        var unusable = new ArrayList<String>(0);
        var failures = new ArrayList<Throwable>(0);

        int at = 0;
        for (int i = 0; i < plan.fieldCount(); i++) {
            int start = PackedFields.valueStart(bytes, at);
            at = PackedFields.next(bytes, at);
            try {
                plan.set(entry, i, reading.read(in, i, start, at));
            } catch (UnreadableValue e) {
                plan.set(entry, i, null); // the constructor may have initialized the field
                unusable.add(plan.fieldName(i));
                failures.add(e.reported());
            }
        }
        if (!unusable.isEmpty()) {
            throw new UnusableEntryException(
                    entry, unusable.toArray(String[]::new), failures.toArray(Throwable[]::new));
        }
    }
}
