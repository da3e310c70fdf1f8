package org.gridspace.local.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests pods against a real API server that enforces the baseline security standard. It has no nodes, so no pod runs. Requires root. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KubernetesIT {
    private static final Path BIN = Path.of(
            Objects.requireNonNullElse(System.getenv("XDG_CACHE_HOME"), System.getenv("HOME") + "/.cache"),
            "gridspace-tests/kubernetes/bin");

    private static final String SERVER = """
            ip link set lo up; ip addr add 10.9.0.1/32 dev lo
            echo 'secret,admin,admin,system:masters' > tokens
            etcd --data-dir etcd --unsafe-no-fsync > etcd.log 2>&1 &
            kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certs --advertise-address 10.9.0.1 --token-auth-file tokens \\
              --service-account-key-file key --service-account-signing-key-file key --service-account-issuer https://test \\
              --disable-admission-plugins ServiceAccount > server.log 2>&1 &
            kubectl config set-cluster test --server https://127.0.0.1:6443 --insecure-skip-tls-verify
            kubectl config set-credentials test --token secret
            kubectl config set-context test --cluster test --user test
            kubectl config use-context test
            cat""";

    private Path folder;
    private Process server;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        assumeTrue(
                "root".equals(System.getProperty("user.name")) && Files.exists(BIN.resolve("kube-apiserver")),
                "needs root and kube-apiserver");
        folder = temporary;
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.writeString(
                folder.resolve("key"),
                "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                        + "\n-----END PRIVATE KEY-----\n");
        server = new ProcessBuilder(command("unshare --net --pid --fork --kill-child", SERVER))
                .redirectErrorStream(true)
                .start();
        assertThat(server.inputReader().readLine()).as("the namespace exists").contains("Cluster");
        await().atMost(Duration.ofMinutes(2))
                .until(() -> run("kubectl create namespace batch").contains("created"));
        run(
                "kubectl label namespace batch pod-security.kubernetes.io/enforce=baseline pod-security.kubernetes.io/warn=baseline");
    }

    @AfterAll
    void stop() throws Exception {
        if (server != null) {
            server.getOutputStream().close();
            server.waitFor();
        }
    }

    private List<String> command(String namespaces, String script) {
        return List.of(
                "env",
                "-i",
                "-C",
                folder.toString(),
                "HOME=" + folder,
                "PATH=" + BIN + ":/usr/sbin:/usr/bin:/bin",
                "sh",
                "-c",
                "exec " + namespaces + " sh -c \"$0\"",
                script);
    }

    private List<String> inside(String script) {
        return command("nsenter --net --target " + server.pid(), script);
    }

    private String run(String script) throws IOException {
        return new String(
                new ProcessBuilder(inside(script))
                        .redirectErrorStream(true)
                        .start()
                        .getInputStream()
                        .readAllBytes(),
                UTF_8);
    }

    @Test
    void launchedPod_isAcceptedAndDeletedAtTheEndOfTheInput() throws Exception {
        var allocator = new Allocator.Kubernetes("eclipse-temurin:21", List.of("--namespace", "batch"), 2, 0);
        var shell = new Shell(inside("exec sh"), Map.of(), line -> false);
        String pods = "kubectl -n batch get pods -l app.kubernetes.io/component=launched-worker -o json";

        shell.run(allocator.script("gridspace-1", List.of()));
        shell.answer();

        await().untilAsserted(() -> assertThat(run(pods))
                .as(shell.lastErrors())
                .contains(
                        "\"automountServiceAccountToken\": false",
                        "\"cpu\": \"2\"",
                        "\"memory\": \"4294967296\"",
                        "\"stdinOnce\": true",
                        "eclipse-temurin:21"));
        assertThat(run(allocator.whyWaiting("gridspace-1"))).startsWith("Pending");
        shell.input().close();
        await().untilAsserted(() -> assertThat(run(pods)).doesNotContain("gridspace-1"));
        await().until(() -> !shell.handle().isAlive());
    }

    @Test
    void manifest_meetsTheStandardUnlessItIsPatched() throws IOException {
        Path files = SourceCheckout.file("packaging/containers").toAbsolutePath();

        assertThat(run("kubectl -n batch apply -f " + files + "/kubernetes.yaml")
                        .lines())
                .hasSize(5)
                .allMatch(line -> line.endsWith("created"));
        assertThat(run("kubectl -n batch patch deployment worker --patch-file " + files + "/kubernetes-sandbox.yaml"))
                .contains("would violate", "patched");
    }
}
