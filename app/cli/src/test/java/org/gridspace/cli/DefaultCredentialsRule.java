package org.gridspace.cli;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the code that may use the default credentials of the process. All other code must be given an identity. */
final class DefaultCredentialsRule extends ArchCondition<JavaClass> {
    /** The constructors and methods that select the default credentials for their caller. */
    private static final Set<String> DEFAULTING = Set.of(
            "ProcessCredentials.forNetwork(boolean)",
            "ProcessCredentials.identity()",
            "ProcessCredentials.ofProcess()",
            "GridSockets()",
            "GridSockets.toAnyMember()",
            "BoundServerSocketFactory(String)",
            "EventCourier.connect(SpaceAddress)",
            "HostCalls.at(String, int, UUID)",
            "RemoteSpace(SpaceAddress)",
            "RemoteSpace(SpaceAddress, SpaceControl)",
            "SpaceClient.connect(SpaceAddress)",
            "SpaceClients.shared(SpaceAddress)",
            "SpaceTransactions(SpaceAddress)",
            "FoundSpace.of(MemberInfo)",
            "GridNetwork(List, List, String, boolean)",
            "GridNetwork(List, List, String, boolean, Gossip)",
            "GridNetwork.around(HostPort, boolean)",
            "GridNetwork.loopback(TrackerAddress[])",
            "GridNetwork.requireAllowed(String, boolean)",
            "JeriExport.forNudges(String, String)",
            "JeriExport.on(String, Predicate)",
            "JeriExport.on(String, Predicate, BiConsumer)",
            "JeriExport.on(TcpServerEndpoint, Uuid, BiConsumer)",
            "JeriReference.to(String, Class)",
            "NodeCard.network()",
            "TrackerAddress.ofKeys()",
            "TrackerChoice.none(String, boolean)",
            "OwnerSecret.defaultFile()",
            "SpaceServerConfig(String, String, int, UUID, ConnectionLimits)",
            "SpaceServerConfig(String, String, int, UUID, ConnectionLimits, boolean)",
            "SpaceServerConfig(String, String, int, UUID, ConnectionLimits, boolean, Path)",
            "TrackerConfig(String, int, int, Path, List, boolean)",
            "TrackerConfig.loopback()");

    /** The methods with which a deserialized proxy, to which nothing can be passed, finds its identity. */
    private static final Set<String> DESERIALIZED = Set.of(
            "GridSockets.watched(long)",
            "RemoteSpace.identity()",
            "SpaceLease.identity()",
            "SpaceTransactions.identity()");

    /** The classes that start a command, a connection or an embedded service. */
    private static final Set<String> ENTRY_POINTS = Set.of(
            "BackgroundLauncher",
            "ConnectOptions",
            "ConsoleCommand",
            "DefaultGridLocator",
            "EmbeddedGrid",
            "EmbeddedSpace",
            "InProcessGrid",
            "NetworkOptions",
            "Node",
            "TrackerCommand",
            "WorkerProcess");

    DefaultCredentialsRule() {
        super("be given an Identity instead of using the default credentials of the process");
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        if (ENTRY_POINTS.contains(outermost(type).getSimpleName())) {
            return;
        }
        for (JavaCodeUnit caller : type.getCodeUnits()) {
            String name = signature(type, caller.getName(), caller.getRawParameterTypes());
            if (!DEFAULTING.contains(name) && !DESERIALIZED.contains(name)) {
                Stream.concat(caller.getCallsFromSelf().stream(), caller.getCodeUnitReferencesFromSelf().stream())
                        .filter(DefaultCredentialsRule::isDefaulting)
                        .forEach(use -> events.add(SimpleConditionEvent.violated(use, use.getDescription())));
            }
        }
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(DefaultCredentialsRule::outermost).orElse(type);
    }

    private static boolean isDefaulting(JavaCodeUnitAccess<?> use) {
        return DEFAULTING.contains(
                signature(use.getTargetOwner(), use.getName(), use.getTarget().getRawParameterTypes()));
    }

    private static String signature(JavaClass owner, String name, List<JavaClass> parameters) {
        return owner.getSimpleName()
                + (name.equals("<init>") ? "" : "." + name)
                + parameters.stream().map(JavaClass::getSimpleName).collect(Collectors.joining(", ", "(", ")"));
    }
}
