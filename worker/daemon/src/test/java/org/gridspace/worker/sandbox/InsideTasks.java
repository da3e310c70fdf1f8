package org.gridspace.worker.sandbox;

import java.awt.Font;
import java.awt.GraphicsEnvironment;
import java.awt.image.BufferedImage;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import javax.naming.InitialContext;
import javax.tools.ToolProvider;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.stream.StreamResult;
import javax.xml.transform.stream.StreamSource;

/** Tasks that do what ordinary programs and libraries do, with effects only inside the sandbox. */
public final class InsideTasks {
    private InsideTasks() {}

    public static Object unsafe() throws Exception {
        Field field = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        field.setAccessible(true);
        return field.get(null) != null;
    }

    public static Object reflection() throws Exception {
        Field value = String.class.getDeclaredField("value");
        value.setAccessible(true);
        return ((byte[]) value.get("abc")).length == 3;
    }

    /** Makes the JDK generate classes, for which it creates a module and exports internal packages to that module. */
    public static Object generatedClasses() throws Exception {
        String sheet = "<x:stylesheet version='1.0' xmlns:x='http://www.w3.org/1999/XSL/Transform'>"
                + "<x:template match='/'><b/></x:template></x:stylesheet>";
        var written = new StringWriter();
        TransformerFactory.newInstance()
                .newTransformer(new StreamSource(new StringReader(sheet)))
                .transform(new StreamSource(new StringReader("<a/>")), new StreamResult(written));
        return written.toString().endsWith("<b/>");
    }

    public static Object classLoader() throws Exception {
        try (URLClassLoader loader = new URLClassLoader(new URL[0], InsideTasks.class.getClassLoader())) {
            Thread.currentThread().setContextClassLoader(loader);
            return loader.loadClass(InsideTasks.class.getName()) == InsideTasks.class;
        }
    }

    public static Object properties() {
        System.setProperty("some.library", "on");
        return Boolean.parseBoolean(
                System.getProperties().getProperty("some.library", "").replace("on", "true"));
    }

    public static Object temporaryFiles() throws IOException {
        Path file = Files.createTempFile("task", ".txt");
        Files.writeString(file, "text");
        Path home = Files.createDirectories(Path.of(System.getProperty("user.home"), ".library", "cache"));
        return Files.readString(file).equals("text") && Files.isWritable(home);
    }

    public static Object ownName() throws IOException {
        return InetAddress.getLocalHost().getHostAddress() != null;
    }

    /** Starts a loopback server and connects to it. */
    public static Object ownServer() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(InetAddress.getByName("localhost"), server.getLocalPort()), 5_000);
            }
            return server.accept().isConnected();
        }
    }

    public static Object httpServer() throws Exception {
        var server = com.sun.net.httpserver.HttpServer.create(new InetSocketAddress("localhost", 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        try {
            URI uri = URI.create("http://localhost:" + server.getAddress().getPort() + "/");
            return HttpClient.newHttpClient()
                            .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
                            .statusCode()
                    == 204;
        } finally {
            server.stop(0);
        }
    }

    /** Starts as many threads as a program with a network or search library would. */
    public static Object threads() throws InterruptedException {
        CountDownLatch all = new CountDownLatch(200);
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            Thread thread = new Thread(() -> {
                all.countDown();
                try {
                    all.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            thread.start();
            threads.add(thread);
        }
        for (Thread thread : threads) {
            thread.join();
        }
        return all.getCount() == 0;
    }

    /** Recurses two million frames deep on a thread with a large stack. */
    public static Object deepThread() throws InterruptedException {
        int[] depth = new int[1];
        Thread thread = new Thread(null, () -> depth[0] = deep(2_000_000), "deep", 512L << 20);
        thread.start();
        thread.join();
        return depth[0] == 2_000_000;
    }

    private static int deep(int left) {
        return left == 0 ? 0 : 1 + deep(left - 1);
    }

    public static Object font() {
        var graphics = new BufferedImage(100, 20, BufferedImage.TYPE_INT_RGB).createGraphics();
        graphics.setFont(new Font(Font.SANS_SERIF, Font.PLAIN, 12));
        graphics.drawString("text", 5, 15);
        return GraphicsEnvironment.getLocalGraphicsEnvironment().getAvailableFontFamilyNames().length > 0
                && graphics.getFontMetrics().stringWidth("text") > 0;
    }

    public static Object modules() throws Exception {
        new InitialContext().close();
        return ToolProvider.getSystemJavaCompiler() != null;
    }

    /** Loads a native system library. */
    public static Object nativeLibrary() {
        for (String folder :
                List.of("/usr/lib/x86_64-linux-gnu", "/usr/lib/aarch64-linux-gnu", "/usr/lib64", "/usr/lib")) {
            File library = new File(folder, "libz.so.1");
            if (library.exists()) {
                System.load(library.toString());
                return true;
            }
        }
        return false;
    }

    /** Checks that operations with effects outside the sandbox are refused. */
    public static Object outside() throws IOException {
        for (String file : List.of("/gridspace-probe", "/usr/lib/gridspace-probe")) {
            try {
                Files.createFile(Path.of(file));
                return false;
            } catch (IOException | SecurityException e) {
                continue;
            }
        }
        try {
            new ProcessBuilder("/bin/true").start();
            return false;
        } catch (IOException | SecurityException e) {
            return true;
        }
    }

    public static Object propertyNames() {
        return new TreeSet<>(System.getProperties().stringPropertyNames()).toString();
    }
}
