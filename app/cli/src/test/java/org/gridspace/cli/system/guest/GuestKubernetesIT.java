package org.gridspace.cli.system.guest;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Tag;

/** Tests {@code kubernetes.yaml} and {@code kubernetes-sandbox.yaml} on a cluster whose only node is the guest. */
@Tag("alone")
class GuestKubernetesIT extends ContainerGridContract {
    /** The explicit configuration keeps kubectl from contacting any other cluster. */
    private static final String KUBECTL = "'" + PROGRAMS.resolve("kubectl") + "' --kubeconfig kubeconfig ";

    /** Starting a program takes seconds in the guest, and its one processor must also suffice for the hosts. */
    private static final String FIT_INTO_GUEST = """
            sed -i -e 's/periodSeconds: 2/periodSeconds: 15, timeoutSeconds: 60/' -e 's/^  replicas: 2/  replicas: 0/' \\
              -e 's/cpu: "1", memory: 2Gi/cpu: 100m, memory: 1Gi/' containers/kubernetes.yaml""";

    @Override
    String tracker() {
        return "tracker-0.gridspace";
    }

    @Override
    void startGrid(Guest guest, String image) throws Exception {
        guest.put(PROGRAMS.resolve("kubelet").toRealPath());
        Guest.awaitLine(
                guest.startScriptBeside("PATH='%s':$PATH exec '%s' %s"
                        .formatted(PROGRAMS, SourceCheckout.file("testing/build/cluster.sh"), image)),
                "READY");
        guest.runBeside(FIT_INTO_GUEST);
        guest.runBeside("for file in containers/keys/*.tar; do " + KUBECTL
                + "create secret generic gridspace-$(basename $file .tar) --from-file $file; done");
        kubectl(guest, "apply -f containers/kubernetes.yaml");
        guest.awaitSuccess("grep 'space jobs has 3 replicas' /var/log/pods/*/host/*.log");

        kubectl(guest, "patch deployment worker --patch-file containers/kubernetes-sandbox.yaml");
        kubectl(guest, "scale deployment worker --replicas 1");
        guest.awaitSuccess("grep READY /var/log/pods/*/worker/*.log");
        assertThat(guest.run("cat /var/log/pods/*/worker/*.log")).contains("Sandbox level full");
    }

    @Override
    void restartHosts(Guest guest) throws InterruptedException {
        String ids = "get pods -l app=gridspace-host -o jsonpath='{.items[*].metadata.uid}'";
        String[] before = kubectl(guest, ids).split(" ");
        kubectl(guest, "rollout restart statefulset host");
        for (int updated = 1; updated <= before.length; updated++) {
            kubectl(guest, "wait statefulset host --timeout 10m --for jsonpath='{.status.updatedReplicas}'=" + updated);
        }
        kubectl(guest, "rollout status statefulset host --timeout 10m");

        assertThat(kubectl(guest, ids).split(" ")).hasSize(3).doesNotContain(before);
    }

    private static String kubectl(Guest guest, String arguments) throws InterruptedException {
        return guest.runBeside(KUBECTL + arguments);
    }
}
