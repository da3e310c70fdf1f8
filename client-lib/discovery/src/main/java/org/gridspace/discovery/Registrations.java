package org.gridspace.discovery;

import com.sun.jini.reggie.RegistrationReader;
import java.rmi.RemoteException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import net.jini.core.lookup.ServiceRegistrar;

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

    private Registrations() {}

    /**
     * Returns the listed members in no particular order. Members whose attribute cannot be read are skipped.
     *
     * @throws RemoteException if the lookup service does not answer
     */
    public static List<FoundMember> of(ServiceRegistrar registrar) throws RemoteException {
        List<FoundMember> members = new ArrayList<>();
        for (Map<String, String> texts : RegistrationReader.texts(registrar, new Peer())) {
            FoundMember.of(texts).ifPresent(members::add);
        }
        return members;
    }
}
