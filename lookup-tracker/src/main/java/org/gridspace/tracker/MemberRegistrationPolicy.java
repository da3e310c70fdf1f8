package org.gridspace.tracker;

import com.sun.jini.reggie.MarshalledItem;
import com.sun.jini.reggie.RegistrationPolicy;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.rmi.RemoteException;
import java.rmi.server.ServerNotActiveException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import net.jini.core.entry.Entry;
import net.jini.core.lookup.ServiceID;
import net.jini.core.lookup.ServiceItem;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.export.ServerContext;
import net.jini.io.context.ClientHost;
import net.jini.space.JavaSpace;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.HostProxy;
import org.gridspace.discovery.LenderRules;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.Peer;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.ServiceIds;
import org.jspecify.annotations.Nullable;

/**
 * Decides what each member of a secured grid may register with a tracker (docs/internals/discovery.md). Hosts and the
 * member that runs the tracker may create or replace any registration, because a space moves between hosts. Other
 * members must not register a space, host or tracker, and must not replace another member's registration. Leases need
 * no rule: only the registrant knows the random ID of its lease. Accessed only under the lock with which the lookup
 * service protects its registrations.
 */
final class MemberRegistrationPolicy implements RegistrationPolicy {
    private static final Logger LOG = System.getLogger(MemberRegistrationPolicy.class.getName());

    /** High enough for a fleet of containers that share one member. */
    private static final int MAX_REGISTRATIONS = 4_096;

    private static final List<String> HOST_KINDS = List.of(MemberInfo.SPACE, MemberInfo.HOST, MemberInfo.TRACKER);
    private static final String HOST_ROLE_REQUIRED = "registering a space, a host or a tracker requires the host role";

    private final @Nullable MemberCredentials keys;

    /** The name of the member that last registered each ID. Includes expired registrations until they are pruned. */
    private final Map<ServiceID, String> registrants = new HashMap<>();

    private int pruneAtSize = MAX_REGISTRATIONS;

    /** Creates the policy of a tracker with the given credentials. Without credentials, everything is allowed. */
    MemberRegistrationPolicy(@Nullable MemberCredentials keys) {
        this.keys = keys;
    }

    @Override
    public MarshalledItem admit(MarshalledItem wanted, List<MarshalledItem> replaced, Predicate<ServiceID> isRegistered)
            throws RemoteException {
        if (registrants.size() >= pruneAtSize) {
            prune(isRegistered);
        }
        Member caller = restrictedCaller();
        if (caller == null) {
            return wanted;
        }
        if (wanted.isOfType(JavaSpace.class) || wanted.isOfType(ServiceRegistrar.class)) {
            throw denied(caller, HOST_ROLE_REQUIRED);
        }
        checkAttributes(caller, wanted);
        for (MarshalledItem other : replaced) {
            if (!mayReplace(caller, other)) {
                throw denied(caller, "the service ID " + other.id() + " belongs to another member");
            }
        }
        if (replaced.isEmpty()) {
            checkCount(caller, isRegistered);
        }
        return caller.isLender() ? lendersWorker(caller, wanted) : wanted;
    }

    @Override
    public void registered(ServiceID id) {
        if (keys != null) {
            registrants.put(id, caller().name());
        }
    }

    @Override
    public void checkChange(MarshalledItem changed) throws RemoteException {
        Member caller = restrictedCaller();
        if (caller != null && caller.isLender()) {
            throw denied(caller, "a lender cannot change the attributes of a registration");
        } else if (caller != null) {
            checkAttributes(caller, changed);
        }
    }

    private static void checkAttributes(Member caller, MarshalledItem item) throws RemoteException {
        if (describesAHost(item)) {
            throw denied(caller, HOST_ROLE_REQUIRED);
        }
        // Clients merge listings by the ID in the attribute, so a foreign ID there would hide another member.
        String id = String.valueOf(item.id());
        if (item.texts(new Peer()).stream().anyMatch(peer -> !id.equals(peer.get("id")))) {
            throw denied(caller, "the ID in the Peer attribute differs from the service ID");
        }
    }

    private static boolean describesAHost(MarshalledItem item) throws RemoteException {
        return item.texts(new Peer()).stream().anyMatch(peer -> HOST_KINDS.contains(peer.getOrDefault("kind", "")));
    }

    private boolean mayReplace(Member caller, MarshalledItem other) throws RemoteException {
        ServiceID id = other.id();
        if (id != null
                && ServiceIds.belongsTo(caller, new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()))) {
            return true;
        }
        // The registrant is unknown if the tracker has recovered the registration from its data directory.
        String registrant = registrants.get(id);
        return registrant == null ? !describesAHost(other) : registrant.equals(caller.name());
    }

    private void checkCount(Member caller, Predicate<ServiceID> isRegistered) {
        int limit = caller.isLender() ? LenderRules.MAX_WORKERS : MAX_REGISTRATIONS;
        if (Collections.frequency(registrants.values(), caller.name()) >= limit) {
            prune(isRegistered);
            if (Collections.frequency(registrants.values(), caller.name()) >= limit) {
                throw denied(caller, "this member already has " + limit + " registrations, which is the limit");
            }
        }
    }

    private void prune(Predicate<ServiceID> isRegistered) {
        registrants.keySet().removeIf(isRegistered.negate());
        pruneAtSize = MAX_REGISTRATIONS + 2 * registrants.size();
    }

    /** Rebuilds the item from the text of its attribute, so that no object of a lender reaches other members. */
    private static MarshalledItem lendersWorker(Member lender, MarshalledItem wanted) throws RemoteException {
        FoundMember worker = wanted.texts(new Peer()).stream()
                .map(FoundMember::of)
                .flatMap(Optional::stream)
                .filter(member -> LenderRules.mayAnnounce(lender, member))
                .map(member -> LenderRules.verified(lender, member))
                .findFirst()
                .orElseThrow(() -> denied(lender, "a lender can register only its own workers"));
        var proxy = new HostProxy(worker.info().id(), worker.info().address());
        return MarshalledItem.of(new ServiceItem(wanted.id(), proxy, new Entry[] {worker.peer()}));
    }

    /** Returns the calling member, or null if the caller may register anything. */
    private @Nullable Member restrictedCaller() {
        if (keys == null) {
            return null;
        }
        Member caller = caller();
        return caller.serves() || caller.equals(keys.member()) ? null : caller;
    }

    private static Member caller() {
        try {
            var client = (ClientHost) ServerContext.getServerContextElement(ClientHost.class);
            Member member = client == null ? null : Member.behind(client.getClientHost());
            if (member != null) {
                return member;
            }
        } catch (ServerNotActiveException e) {
            LOG.log(
                    Level.DEBUG,
                    "Cannot identify the member behind a registration, because it did not arrive as a remote call",
                    e);
        }
        throw new PolicyDenied("the tracker cannot identify the caller");
    }

    private static PolicyDenied denied(Member caller, String reason) {
        return new PolicyDenied("the tracker refused a registration by " + caller + ": " + reason);
    }
}
