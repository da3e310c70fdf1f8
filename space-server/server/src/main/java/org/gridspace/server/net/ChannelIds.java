package org.gridspace.server.net;

import io.netty.channel.DefaultChannelId;
import io.netty.util.internal.MacAddressUtil;

/** Keeps Netty from warning that the machine has no hardware address, which it wants only for the IDs of channels. */
final class ChannelIds {
    private static final String PROPERTY = "io.netty.machineId";

    private ChannelIds() {}

    /** Must be called before the first channel is created. Leaves no system property behind, which tasks would get. */
    static synchronized void initialize() {
        if (System.getProperty(PROPERTY) == null && MacAddressUtil.bestAvailableMac() == null) {
            System.setProperty(PROPERTY, "02:00:00:00:00:01");
            var unused = DefaultChannelId.newInstance();
            System.clearProperty(PROPERTY);
        }
    }
}
