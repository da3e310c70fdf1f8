package com.sun.jini.reggie;

import java.rmi.RemoteException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jini.core.entry.Entry;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.core.lookup.ServiceTemplate;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the attributes of registrations without deserializing anything that a registrant has supplied. A registrar's
 * ordinary {@code lookup} unmarshals untrusted proxies and attributes in the caller's process, which must never happen
 * in a tracker and should not happen in a peer. Stateless.
 */
@NullMarked
public final class RegistrationReader {
    private static final int MOST = 100_000;

    private RegistrationReader() {}

    /**
     * Returns the string fields of each matching attribute, by field name. Other fields are omitted, as are
     * registrations whose attribute cannot be read.
     *
     * @param template an attribute whose null fields match everything
     * @throws RemoteException if the registrar does not answer
     * @throws IllegalArgumentException if the registrar is not a Reggie proxy
     */
    public static List<Map<String, String>> texts(ServiceRegistrar registrar, Entry template) throws RemoteException {
        return texts(registrar, template, MOST);
    }

    /** Like {@link #texts(ServiceRegistrar, Entry)}, but reads at most the given number of registrations. */
    public static List<Map<String, String>> texts(ServiceRegistrar registrar, Entry template, int maxMatches)
            throws RemoteException {
        if (!(registrar instanceof RegistrarProxy proxy)) {
            throw new IllegalArgumentException("The lookup service is not a Reggie registrar: "
                    + registrar.getClass().getName());
        }
        Template query = new Template(new ServiceTemplate(null, null, new Entry[] {template}));
        List<Map<String, String>> found = new ArrayList<>();
        List<?> items = proxy.server.lookup(query, Math.min(MOST, maxMatches)).items;
        for (Object item : items == null ? List.of() : items) { // null if no registration was asked for
            EntryRep[] attributes = ((Item) item).attributeSets;
            for (EntryRep attribute : attributes) {
                if (attribute != null && attribute.eclass.equals(query.attributeSetTemplates[0].eclass)) {
                    found.add(texts(attribute, template.getClass()));
                }
            }
        }
        return found;
    }

    static Map<String, String> texts(EntryRep attribute, Class<?> type) {
        ClassMapper.EntryField[] fields = ClassMapper.getFields(type);
        Map<String, String> texts = new HashMap<>();
        for (int i = 0; i < Math.min(fields.length, attribute.fields.length); i++) {
            if (attribute.fields[i] instanceof String text) {
                texts.put(fields[i].field.getName(), text);
            }
        }
        return texts;
    }
}
