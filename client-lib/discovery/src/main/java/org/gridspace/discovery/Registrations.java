package org.gridspace.discovery;

import com.sun.jini.reggie.RegistrationReader;
import java.rmi.RemoteException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import net.jini.core.lookup.ServiceRegistrar;
import org.jspecify.annotations.Nullable;

/**
 * Lists the grid members that are registered with a lookup service. It reads their descriptions as text, and
 * deserializes nothing that they have registered. Stateless.
 */
public final class Registrations {
    /** The display order of members: by kind, name and ID. */
    public static final Comparator<FoundMember> ORDER = Comparator.comparing(
                    (FoundMember member) -> member.info().kind())
            .thenComparing(member -> member.info().name())
            .thenComparing(member -> member.info().id());

    /** The number of IDs up to which each one is looked up separately. */
    private static final int MAX_LOOKUPS = 16;

    private Registrations() {}

    /**
     * Returns the listed members in no particular order. Members whose attribute cannot be read are skipped.
     *
     * @throws RemoteException if the lookup service does not answer
     */
    public static List<FoundMember> of(ServiceRegistrar registrar) throws RemoteException {
        return parse(RegistrationReader.texts(registrar, new Peer()));
    }

    /**
     * Answers a query with Jini lookups. A template cannot express conditions on attributes or an order, so these are
     * applied to all members that match the rest of the query.
     *
     * @throws RemoteException if the lookup service does not answer
     */
    public static List<FoundMember> of(ServiceRegistrar registrar, MemberQuery query) throws RemoteException {
        Set<UUID> ids = query.ids();
        if (ids != null && ids.size() <= MAX_LOOKUPS) {
            List<FoundMember> found = new ArrayList<>();
            for (UUID id : ids) {
                found.addAll(parse(RegistrationReader.texts(registrar, template(query, id))));
            }
            return query.select(found);
        }
        Peer template = template(query, null);
        if (query.isRandom()) {
            List<Map<String, String>> some = RegistrationReader.texts(registrar, template, query.limit());
            List<FoundMember> sample = query.select(parse(some));
            if (!query.isPartial(some) || query.isPartial(sample)) {
                return sample;
            }
        }
        return query.select(parse(RegistrationReader.texts(registrar, template)));
    }

    private static Peer template(MemberQuery query, @Nullable UUID id) {
        var template = new Peer();
        template.kind = query.kind();
        template.name = query.name();
        template.id = id == null ? null : id.toString();
        return template;
    }

    private static List<FoundMember> parse(List<Map<String, String>> attributes) {
        List<FoundMember> members = new ArrayList<>();
        attributes.forEach(texts -> FoundMember.of(texts).ifPresent(members::add));
        return members;
    }
}
