package org.gridspace.local.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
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

/** Tests pods against a real API server that enforces security standards. It has no nodes, so no pod runs. Requires root. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KubernetesIT {
    private static final Path BIN = Path.of(
            Objects.requireNonNullElse(System.getenv("XDG_CACHE_HOME"), System.getenv("HOME") + "/.cache"),
            "gridspace-tests/kubernetes/bin");

    private static final String SERVER = """
            ip link set lo up; ip addr add 10.9.0.1/32 dev lo
            printf '%s\\n' secret,admin,admin,system:masters mock,user,user > tokens
            etcd --data-dir etcd --unsafe-no-fsync > etcd.log 2>&1 &
            kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certs --advertise-address 10.9.0.1 --token-auth-file tokens \\
              --service-account-key-file key --service-account-signing-key-file key --service-account-issuer https://test \\
              --authorization-mode RBAC --disable-admission-plugins ServiceAccount > server.log 2>&1 &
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

    private Shell launch(String name, String... options) throws IOException {
        var shell = new Shell(inside("exec sh"), Map.of(), line -> false);
        shell.run(new Allocator.Kubernetes("eclipse-temurin:25", List.of(options), 2, 0).script(name, List.of()));
        shell.answer();
        return shell;
    }

    @Test
    void launchedPod_passesTheUsualRulesWithMergedOverrides_andIsDeletedAtTheEndOfTheInput() throws Exception {
        assertThat(run("""
                        kubectl create namespace strict && kubectl label namespace strict pod-security.kubernetes.io/enforce=restricted &&
                        kubectl -n strict create quota all --hard limits.cpu=9,limits.memory=9Gi &&
                        kubectl -n strict patch quota all --subresource status --type merge \\
                          -p '{"status":{"hard":{"limits.cpu":"9","limits.memory":"9Gi"},"used":{"limits.cpu":"0","limits.memory":"0"}}}' &&
                        echo '{"apiVersion":"v1","kind":"LimitRange","metadata":{"name":"all"},
                          "spec":{"limits":[{"type":"Container","default":{"cpu":"500m"}}]}}' | kubectl -n strict apply -f -""")).contains("limitrange/all created");
        String pods = "kubectl -n strict get pods -l app.kubernetes.io/component=launched-worker -o json";

        Shell shell = launch(
                "gridspace-1", "--namespace", "strict", "--env=A=from-option", "--labels=team=x", "--overrides", """
                {"spec":{"nodeSelector":{"pool":"batch"},"containers":[{"name":"worker","resources":{"limits":{"nvidia.com/gpu":1}}}]}}""");

        await().untilAsserted(() -> assertThat(run(pods))
                .as(shell.lastErrors())
                .contains(
                        "\"automountServiceAccountToken\": false", "\"cpu\": \"2\"", "Guaranteed", "eclipse-temurin:25")
                .contains("from-option", "\"team\": \"x\"", "\"pool\": \"batch\"", "nvidia.com/gpu")
                .doesNotContain("stdin"));
        assertThat(run(new Allocator.Kubernetes("any", List.of("-nstrict"), 1, 0).whyWaiting("gridspace-1")))
                .startsWith("Pending");
        shell.input().close();
        await().untilAsserted(() -> assertThat(run(pods)).doesNotContain("gridspace-1"));
        await().until(() -> !shell.handle().isAlive());
    }

    /** Runs the container's command as process 1, with a {@code sleep} that counts its calls and ends the worker's shell at the 40th. */
    @Test
    void podsOwnProcess_outlastsTheWorkersShell_andThenEnds() throws Exception {
        Shell shell = launch("gridspace-3", "-n", "batch");
        await().until(() ->
                run("kubectl -n batch get pod gridspace-3 -o 'jsonpath={.spec.containers[0].command[2]}' > own.sh && echo saved")
                        .contains("saved"));
        shell.end(60_000);
        Files.writeString(folder.resolve("pod.sh"), """
                mkfifo input
                (sh -c 'read line < input' gridspace-shell &)
                sleep() { echo >> sleeps; [ $(wc -l < sleeps) != 40 ] || echo > input; }
                . ./own.sh""");

        String sleeps = run("unshare --pid --fork --mount-proc sh pod.sh; wc -l < sleeps");

        assertThat(Integer.parseInt(sleeps.strip())).isBetween(63, 90);
    }

    @Test
    void missingRight_isNamed_andThePodIsDeleted() throws Exception {
        run("kubectl -n batch create role pods --verb create,get,delete --resource pods;"
                + " kubectl -n batch create rolebinding pods --role pods --user user");
        Shell shell = launch("gridspace-2", "-n", "batch", "--token", "mock");

        await().until(() -> run("kubectl -n batch patch pod gridspace-2 --subresource status --type merge"
                        + " -p '{\"status\":{\"phase\":\"Running\"}}'")
                .contains("patched"));

        assertThatThrownBy(shell::answer).hasMessageContainingAll("forbidden", "pods/exec");
        assertThat(run("kubectl -n batch get pods")).doesNotContain("gridspace-2");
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
