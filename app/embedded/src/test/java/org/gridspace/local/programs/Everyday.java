package org.gridspace.local.programs;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import javax.imageio.ImageIO;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/** A program that compares everyday uses of the JDK in a task with the same on a thread. */
public final class Everyday {
    private Everyday() {}

    /** Needs the file {@code data.txt} in the working directory. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
    public static void main(String[] args) throws Exception {
        try (var service = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                Grid grid = Grid.local(1);
                GridExecutor pool = grid.executor("everyday")) {
            int port = service.getLocalPort();
            System.out.println("same as on a thread: "
                    + pool.submit(() -> inCommonPool()).get().equals(inCommonPool()));
            pool.submit(() -> new Socket("localhost", port).isConnected())
                    .handle((value, failure) -> 0)
                    .toCompletableFuture()
                    .get();
            pool.submit(() -> request(port))
                    .handle((value, failure) -> 0)
                    .toCompletableFuture()
                    .get();
            System.out.println("services are closed: " + !wasReached(service));
            System.out.println("isolated: "
                    + pool.submit(() -> !ProcessHandle.current().parent().isPresent())
                            .get());
        }
    }

    private static List<Object> inCommonPool() throws Exception {
        var work = new FutureTask<>(Everyday::uses);
        ForkJoinPool.commonPool().execute(work);
        return work.get();
    }

    private static List<Object> uses() throws IOException {
        try (var server = new ServerSocket(0);
                var client = new Socket("localhost", server.getLocalPort());
                var accepted = server.accept()) {
            return List.of(
                    Files.readString(Path.of("data.txt")),
                    Files.deleteIfExists(Files.createTempFile("every", "day")),
                    ImageIO.write(new BufferedImage(8, 8, 1), "png", new ByteArrayOutputStream()),
                    accepted.getPort() == client.getLocalPort(),
                    Runtime.getRuntime().availableProcessors());
        }
    }

    private static int request(int port) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create("http://localhost:" + port)).timeout(Duration.ofSeconds(5));
        return HttpClient.newHttpClient()
                .send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private static boolean wasReached(ServerSocket service) throws IOException {
        service.setSoTimeout(1);
        try {
            service.accept().close();
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }
}
