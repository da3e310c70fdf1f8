package com.sun.jini.reggie;

import com.sun.jini.proxy.MarshalledWrapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.rmi.RemoteException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A list of Jini attributes in the marshalled form in which lookup services store them. A process can pass the
 * attributes on without having their classes and without deserializing their values. Immutable.
 */
@NullMarked
public final class AttributeForms implements Serializable {
    private static final long serialVersionUID = 1L;

    /** The empty list of attributes. */
    public static final AttributeForms NONE = new AttributeForms(List.of());

    /** Allows only the marshalled form; the values of the attributes' fields stay marshalled. */
    private static final ObjectInputFilter FILTER = ObjectInputFilter.Config.createFilter(
            "maxbytes=1048576;maxdepth=64;maxrefs=10000;com.sun.jini.reggie.*;com.sun.jini.proxy.MarshalledWrapper;"
                    + "net.jini.io.MarshalledInstance;java.lang.*;!*");

    private final @Nullable EntryRep[] forms;

    private AttributeForms(List<? extends @Nullable EntryRep> forms) {
        this.forms = forms.toArray(EntryRep[]::new);
    }

    /**
     * Marshals the given attributes. Null elements stay null.
     *
     * @throws RemoteException if the value of a field cannot be serialized
     */
    public static AttributeForms of(@Nullable Entry... attributes) throws RemoteException {
        return new AttributeForms(Arrays.asList(EntryRep.toEntryRep(attributes, true)));
    }

    static AttributeForms of(Stream<EntryRep> forms) {
        return new AttributeForms(forms.toList());
    }

    /** Unmarshals the attributes whose classes are available in this process. */
    public List<Entry> entries() {
        return stream().map(EntryRep::get).filter(Objects::nonNull).toList();
    }

    /** Returns whether there is an attribute of exactly the given class. */
    public boolean has(Class<?> type) {
        return stream().anyMatch(form -> isOf(type, form));
    }

    private static boolean isOf(Class<?> type, EntryRep form) {
        return form.eclass.getName().equals(type.getName());
    }

    /**
     * Returns the attributes of exactly the given class whose fields contain only strings and similar simple values. No
     * untrusted object is deserialized.
     */
    public <T extends Entry> List<T> plain(Class<T> type) {
        return stream()
                .filter(form ->
                        isOf(type, form) && Arrays.stream(form.fields).noneMatch(MarshalledWrapper.class::isInstance))
                .map(form -> {
                    EntryRep own = (EntryRep) form.clone();
                    own.codebase = null;
                    return type.cast(own.get());
                })
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns these attributes without the given ones and without those of exactly the given class. */
    public AttributeForms without(AttributeForms others, Class<?> type) {
        List<EntryRep> gone = others.stream().toList();
        return of(stream().filter(form -> !gone.contains(form) && !isOf(type, form)));
    }

    /** Serializes these attributes for sending or storing. */
    public byte[] bytes() {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Deserializes the result of {@link #bytes}. The input may be untrusted.
     *
     * @throws IOException if the bytes are not a valid list of attributes
     */
    public static AttributeForms of(byte[] bytes) throws IOException {
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            in.setObjectInputFilter(FILTER);
            return (AttributeForms) in.readObject();
        } catch (ClassNotFoundException | RuntimeException e) {
            throw new IOException("cannot deserialize the attributes: " + e, e);
        }
    }

    Stream<EntryRep> stream() {
        return Arrays.stream(forms).filter(Objects::nonNull);
    }

    /** Returns the union of these attributes and the given ones. */
    public AttributeForms with(AttributeForms more) {
        return of(Stream.concat(stream(), more.stream()).distinct());
    }

    /**
     * Returns these attributes with changes applied as by {@code JoinAdmin.modifyLookupAttributes}.
     *
     * @param changes for each template, the fields to set in the matching attributes, or null to remove those
     *     attributes
     * @throws IllegalArgumentException if the changes do not match the templates in number or type
     */
    public AttributeForms modified(AttributeForms templates, AttributeForms changes) {
        requireFitting(templates, changes);
        List<EntryRep> left = new ArrayList<>();
        for (EntryRep form : stream().toList()) {
            EntryRep now = modified(form, templates.forms, changes.forms);
            if (now != null) {
                left.add(now);
            }
        }
        return of(left.stream().distinct());
    }

    private static void requireFitting(AttributeForms templates, AttributeForms changes) {
        if (templates.forms.length != changes.forms.length) {
            throw new IllegalArgumentException(
                    "cannot modify the lookup attributes: the numbers of templates and of changes differ");
        }
        for (int i = 0; i < changes.forms.length; i++) {
            EntryRep template = Objects.requireNonNull(templates.forms[i], "a template is null");
            EntryRep change = changes.forms[i];
            if (change != null && !change.eclass.isAssignableFrom(template.eclass)) {
                throw new IllegalArgumentException(
                        "cannot modify the lookup attributes: the class of a change does not match the class of its template");
            }
        }
    }

    private static @Nullable EntryRep modified(
            EntryRep before, @Nullable EntryRep[] templates, @Nullable EntryRep[] changes) {
        EntryRep now = (EntryRep) before.clone();
        for (int i = 0; i < templates.length; i++) {
            if (matches(templates[i], before)) {
                if (changes[i] == null) {
                    return null;
                }
                set(changes[i].fields, now.fields);
            }
        }
        return now;
    }

    private static boolean matches(EntryRep template, EntryRep form) {
        if (!template.eclass.isAssignableFrom(form.eclass)) {
            return false;
        }
        for (int i = 0; i < Math.min(template.fields.length, form.fields.length); i++) {
            if (template.fields[i] != null && !template.fields[i].equals(form.fields[i])) {
                return false;
            }
        }
        return true;
    }

    private static void set(@Nullable Object[] changes, @Nullable Object[] fields) {
        for (int i = 0; i < Math.min(changes.length, fields.length); i++) {
            if (changes[i] != null) {
                fields[i] = changes[i];
            }
        }
    }

    /** Returns whether the other object contains the same attributes in the same order. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AttributeForms attributes && Arrays.equals(forms, attributes.forms);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(forms);
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        if (forms == null
                || Arrays.stream(forms)
                        .anyMatch(form -> form != null && (form.eclass == null || form.fields == null))) {
            throw new InvalidObjectException("a lookup attribute is malformed: it has no class or no fields");
        }
    }
}
