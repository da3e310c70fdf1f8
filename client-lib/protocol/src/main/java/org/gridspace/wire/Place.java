package org.gridspace.wire;

/**
 * Where a replica of a space is.
 *
 * @param host host name or address, 1 to 255 characters
 * @param port TCP port, 1 to 65535
 * @param leads whether it leads, as far as is known
 */
public record Place(String host, int port, boolean leads) {
    private static final int MAX_HOST_CHARS = 255;
    private static final int MAX_PORT = 0xffff;

    /** Checks the bounds above. */
    public Place {
        if (host.isEmpty() || host.length() > MAX_HOST_CHARS || port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("not a place: " + host.length() + " characters, port " + port);
        }
    }

    void write(WireWriter out) {
        out.string(host);
        out.u16(port);
        out.flag(leads);
    }

    static Place read(WireReader in) throws WireFormatException {
        String host = in.string(MAX_HOST_CHARS, "a host");
        int port = in.u16();
        boolean leads = in.flag();
        if (host.isEmpty() || port == 0) {
            throw new WireFormatException("a place without host or port");
        }
        return new Place(host, port, leads);
    }
}
