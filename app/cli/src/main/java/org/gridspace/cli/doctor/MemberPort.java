package org.gridspace.cli.doctor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.common.MachineName;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.RemoteCheck;
import org.gridspace.keys.ServicePort;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.worker.MachineSharingSettings;
import org.gridspace.worker.peer.PeerSettings;

/**
 * A port that a member has published. Immutable.
 *
 * @param purpose what the port is for, such as {@code gossip}
 * @param isNeeded whether other machines are meant to connect to it; false for a worker and a relayed host
 * @param isHere whether the member runs on this machine and listens on the port itself
 */
record MemberPort(HostPort place, String purpose, boolean isNeeded, boolean isHere) {
    /** The purpose of the port from which other workers download. A worker opens it at its first large download. */
    static final String UPLOADS = "uploads to other workers";

    /** Returns the ports in a member's registration. Values that are not addresses are ignored. */
    static List<MemberPort> of(MemberInfo member) {
        List<MemberPort> ports = new ArrayList<>();
        String direct = member.attributes().getOrDefault(FoundSpace.DIRECT, "");
        boolean isNeeded = direct.isEmpty() && !member.kind().equals(MemberInfo.WORKER);
        boolean isHere = isHere(member);
        if (!direct.isEmpty()) {
            add(ports, member.address(), "the relay of the space " + member.name(), true, false);
        }
        String purpose = switch (member.kind()) {
            case MemberInfo.TRACKER -> "the tracker";
            case MemberInfo.SPACE -> "the space " + member.name();
            case MemberInfo.HOST -> "replication";
            default -> "";
        };
        if (!purpose.isEmpty()) {
            add(ports, ownAddress(member), purpose, isNeeded, isHere);
        } else if (!member.kind().equals(MemberInfo.WORKER)) {
            return ports;
        } else if (uploads(member)) {
            String host = MemberInfo.hostOf(member.address());
            add(ports, HostPort.text(host, ServicePort.CHUNKS.number()), UPLOADS, false, isHere);
        }
        for (List<String> attribute : List.of(
                List.of(RemoteCheck.ATTRIBUTE, "Jini calls"),
                List.of("control", "Jini calls"),
                List.of("peer", "gossip"),
                List.of("relay", "the relay"),
                List.of("http", "HTTP"))) {
            add(ports, member.attributes().getOrDefault(attribute.get(0), ""), attribute.get(1), isNeeded, isHere);
        }
        return ports;
    }

    private static boolean uploads(MemberInfo worker) {
        String to = worker.attributes().get(MachineSharingSettings.UPLOAD_ATTRIBUTE);
        return to != null && !to.equals(PeerSettings.Upload.NONE.toString());
    }

    boolean isForUploads() {
        return purpose.equals(UPLOADS);
    }

    private static void add(List<MemberPort> ports, String text, String purpose, boolean isNeeded, boolean isHere) {
        try {
            HostPort place = HostPort.parse(text.replaceFirst("^https?://", "").replaceFirst("/.*", ""));
            ports.add(new MemberPort(place, purpose, isNeeded, isHere));
        } catch (IllegalArgumentException e) {
            // The attribute is missing, or another member has registered something else.
        }
    }

    /** Returns the address on which a member listens, which is not the registered one if it uses a relay. */
    private static String ownAddress(MemberInfo member) {
        String direct = member.attributes().getOrDefault(FoundSpace.DIRECT, "");
        return direct.isEmpty() ? member.address() : direct.substring(direct.indexOf('@') + 1);
    }

    /** Returns whether a member runs on this machine. The address alone is not enough, because of NAT. */
    static boolean isHere(MemberInfo member) {
        String machine = MachineName.read();
        return member.attributes().getOrDefault(MemberInfo.MACHINE, machine).equals(machine)
                && isLocal(MemberInfo.hostOf(ownAddress(member)));
    }

    /** Returns whether a host is an address of this machine. */
    static boolean isLocal(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether the port is bound to the given IP address. */
    boolean isAt(String address) {
        try {
            return InetAddress.getByName(place.host()).equals(InetAddress.getByName(address));
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the command that opens the port in the most common firewall. */
    String opening() {
        return "allow incoming TCP connections to port " + place.port() + " in the firewall of " + place.host()
                + ", for example with `sudo ufw allow " + place.port() + "/tcp`";
    }
}
