package org.gridspace.local.registry;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.session.ClientName;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;

/**
 * Describes a grid that a program has started for itself. It holds no secret. Immutable.
 *
 * @param program the name of the program
 * @param process the ID of the program's process
 * @param keys the directory with the credentials that the space requires; empty if it requires none
 */
public record LocalGridRecord(SpaceAddress space, String program, long process, String keys, List<MemberInfo> workers) {
    /** Describes a grid of this process. */
    public static LocalGridRecord of(SpaceAddress space, Identity identity, List<MemberInfo> workers) {
        MemberCredentials keys = identity.credentials();
        return new LocalGridRecord(
                space,
                ClientName.Parsed.parse(ClientName.OF_THIS_PROGRAM).program(),
                ProcessHandle.current().pid(),
                keys == null ? "" : keys.folder().path().toAbsolutePath().toString(),
                workers);
    }

    Properties toProperties() {
        var properties = new Properties();
        properties.setProperty("id", space.spaceId().toString());
        properties.setProperty("space", space.name());
        properties.setProperty("port", Integer.toString(space.port()));
        properties.setProperty("program", program);
        properties.setProperty("process", Long.toString(process));
        properties.setProperty("keys", keys);
        for (int i = 0; i < workers.size(); i++) {
            MemberInfo worker = workers.get(i);
            String attributes = new FoundMember(worker, Instant.EPOCH).peer().attributes;
            properties.setProperty("worker." + i + ".id", worker.id().toString());
            properties.setProperty("worker." + i + ".name", worker.name());
            properties.setProperty("worker." + i + ".address", worker.address());
            properties.setProperty("worker." + i + ".attributes", Objects.toString(attributes, ""));
        }
        return properties;
    }

    /** Reads a record, or throws an {@link IllegalArgumentException} if it is invalid. */
    static LocalGridRecord parse(Properties properties) {
        List<MemberInfo> workers = new ArrayList<>();
        for (int i = 0; properties.containsKey("worker." + i + ".id"); i++) {
            String prefix = "worker." + i + ".";
            FoundMember.of(Map.of(
                            "kind", MemberInfo.WORKER,
                            "since", Instant.EPOCH.toString(),
                            "id", properties.getProperty(prefix + "id", ""),
                            "name", properties.getProperty(prefix + "name", ""),
                            "address", properties.getProperty(prefix + "address", ""),
                            "attributes", properties.getProperty(prefix + "attributes", "")))
                    .ifPresent(worker -> workers.add(worker.info()));
        }
        return new LocalGridRecord(
                new SpaceAddress(
                        GridNetwork.LOOPBACK,
                        Integer.parseInt(properties.getProperty("port", "")),
                        UUID.fromString(properties.getProperty("id", "")),
                        properties.getProperty("space", "")),
                properties.getProperty("program", ""),
                Long.parseLong(properties.getProperty("process", "")),
                properties.getProperty("keys", ""),
                List.copyOf(workers));
    }
}
