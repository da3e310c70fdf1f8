package org.gridspace.sandbox.runtime;

import java.io.File;
import java.io.FileDescriptor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/**
 * Finds the TCP ports that this process has bound. A security manager is not told which port the system has chosen,
 * so this class asks the system about each open file. Stateless.
 */
final class OwnSockets {
    private static final boolean IS_LINUX = "Linux".equals(System.getProperty("os.name"));
    private static final int SOL_SOCKET = IS_LINUX ? 1 : 0xffff;
    private static final int SO_TYPE = IS_LINUX ? 3 : 0x1008;
    private static final Integer SOCK_STREAM = 1;

    private OwnSockets() {}

    /** Returns whether a host is {@code localhost}, or the literal of a loopback or wildcard address. */
    static boolean isLocal(String host) {
        return host.equalsIgnoreCase("localhost")
                || host.matches("127(\\.\\d{1,3}){3}|0\\.0\\.0\\.0|\\[?[0:]*:[01]?]?");
    }

    /** Returns whether this process has a TCP socket at an address of the loopback interface. */
    static boolean has(String host, int port) {
        String[] numbers = isLocal(host) ? new File(IS_LINUX ? "/proc/self/fd" : "/dev/fd").list() : null;
        try {
            for (int i = 0; numbers != null && i < numbers.length; i++) {
                if (isBoundTo(WorkerPipe.descriptor(Integer.parseInt(numbers[i])), host, port)) {
                    return true;
                }
            }
            return false;
        } catch (ReflectiveOperationException | UnknownHostException | RuntimeException e) {
            return false; // This Java does not tell.
        }
    }

    private static boolean isBoundTo(FileDescriptor file, String host, int port)
            throws ReflectiveOperationException, UnknownHostException {
        Class<?> net = Class.forName("sun.nio.ch.Net");
        Method localAddress = net.getDeclaredMethod("localAddress", FileDescriptor.class);
        Method option =
                net.getDeclaredMethod("getIntOption0", FileDescriptor.class, boolean.class, int.class, int.class);
        localAddress.setAccessible(true);
        option.setAccessible(true);
        try {
            if (!SOCK_STREAM.equals(option.invoke(null, file, false, SOL_SOCKET, SO_TYPE))) {
                return false;
            }
            var bound = (InetSocketAddress) localAddress.invoke(null, file);
            return bound.getPort() == port
                    && (bound.getAddress().isAnyLocalAddress()
                            || bound.getAddress().equals(InetAddress.getByName(host)));
        } catch (InvocationTargetException notAnInternetSocket) {
            return false;
        }
    }
}
