package com.sun.jini.reggie;

import java.rmi.RemoteException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import net.jini.core.entry.Entry;
import net.jini.core.lookup.ServiceID;
import net.jini.core.lookup.ServiceItem;
import net.jini.core.lookup.ServiceTemplate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A service item in the marshalled form in which a lookup service stores it. It can be inspected without deserializing
 * anything that the registrant has supplied. Types are compared as in a lookup. Immutable.
 */
@NullMarked
public final class MarshalledItem {
    private final Item item;

    MarshalledItem(Item item) {
        this.item = item;
    }

    /** Marshals a service item. */
    public static MarshalledItem of(ServiceItem item) throws RemoteException {
        return new MarshalledItem(new Item(item));
    }

    /** Returns the service ID, or null if the lookup service is to assign one. */
    public @Nullable ServiceID id() {
        return item.serviceID;
    }

    /**
     * Returns whether a lookup for the given service type would find this item. Applies only to an item that is about to
     * be registered, because Reggie omits the type from its copies of stored items.
     */
    public boolean isOfType(Class<?> type) throws RemoteException {
        var template = new Template(new ServiceTemplate(null, new Class<?>[] {type}, null));
        return template.serviceTypes[0].isAssignableFrom(item.serviceType);
    }

    /** Returns the string fields, by name, of each attribute of the same class as the given entry or of a subclass. */
    public List<Map<String, String>> texts(Entry sample) throws RemoteException {
        EntryClass type = new EntryRep(sample).eclass;
        return attributes().stream()
                .filter(attribute -> type.isAssignableFrom(attribute.eclass))
                .map(attribute -> RegistrationReader.texts(attribute, sample.getClass()))
                .toList();
    }

    Item item() {
        return item;
    }

    AttributeForms attributes() {
        return item.attributeSets == null ? AttributeForms.NONE : AttributeForms.of(Arrays.stream(item.attributeSets));
    }

    MarshalledItem withAttributes(AttributeForms attributes) {
        var changed = (Item) item.clone();
        changed.attributeSets = attributes.stream().toArray(EntryRep[]::new);
        return new MarshalledItem(changed);
    }
}
