#!/usr/bin/env bash
# cluster.sh IMAGE: makes the running guest of guest.sh the only node of a Kubernetes cluster, loads an image from a file in the guest,
# writes ./kubeconfig, and prints READY. The control plane and CoreDNS run beside the guest until standard input ends.
# The guest needs /srv/kubelet, and the PATH needs the other programs of Kubernetes, etcd and coredns.
set -euo pipefail
guest=$(dirname "$0")/guest.sh
"$guest" run true < /dev/null # also refuses a network namespace that has a way out
# When process 1 of a namespace exits, the kernel kills all others.
[ $$ = 1 ] || exec unshare --pid --fork --kill-child --mount-proc "$0" "$@"
start() { "$@" < /dev/null > "$1.log" 2>&1 & }
control() { kubectl --kubeconfig kubeconfig --cache-dir kubectl-cache "$@"; }

openssl genrsa -out accounts.key 2048 2> /dev/null
echo mock,admin,admin,system:masters > tokens
cat > kubeconfig << END
{"apiVersion":"v1","kind":"Config","current-context":"test","contexts":[{"name":"test","context":{"cluster":"test","user":"test"}}],
 "clusters":[{"name":"test","cluster":{"server":"https://10.9.0.1:6443","insecure-skip-tls-verify":true}}],
 "users":[{"name":"test","user":{"token":"mock"}}]}
END
start etcd --data-dir etcd --unsafe-no-fsync
start kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certs --advertise-address 10.9.0.1 --token-auth-file tokens \
  --service-account-key-file accounts.key --service-account-signing-key-file accounts.key --service-account-issuer https://test \
  --authorization-mode RBAC --service-cluster-ip-range 10.9.2.0/24 --kubelet-preferred-address-types InternalIP

"$guest" run 'cat > /srv/kubeconfig' < kubeconfig
"$guest" run "image=$1 bash -e" << 'GUEST'
cd /srv
# The image that keeps a pod's namespaces open is one static program.
mkdir -p pause volumes/{0,1,2,3} /etc/cni/net.d
tar -C /usr/bin -cf pause/layer.tar catatonit
echo '{"architecture":"amd64","os":"linux","config":{"Entrypoint":["/catatonit","-P"],"User":"65535"},
  "rootfs":{"type":"layers","diff_ids":["sha256:'"$(sha256sum < pause/layer.tar | cut -c -64)"'"]}}' > pause/config.json
echo '[{"Config":"config.json","RepoTags":["localhost/pause:1"],"Layers":["layer.tar"]}]' > pause/manifest.json
tar -C pause -cf pause.tar manifest.json config.json layer.tar

cat > /etc/containerd/config.toml << END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "localhost/pause:1"
  cni = {bin_dir = "/usr/lib/cni"}
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
  runtime_type = "io.containerd.runc.v2"
  options = {SystemdCgroup = true}
END
echo '{"cniVersion":"0.4.0","name":"pods","plugins":[{"type":"bridge","bridge":"cni0","isGateway":true,"hairpinMode":true,
  "ipam":{"type":"host-local","subnet":"10.9.1.0/24","routes":[{"dst":"0.0.0.0/0"}]}}]}' > /etc/cni/net.d/pods.conflist
echo '{"apiVersion":"kubelet.config.k8s.io/v1beta1","kind":"KubeletConfiguration","cgroupDriver":"systemd","clusterDNS":["10.9.0.1"],
  "clusterDomain":"cluster.local","resolvConf":"","authentication":{"anonymous":{"enabled":true},"webhook":{"enabled":false}},
  "authorization":{"mode":"AlwaysAllow"},"makeIPTablesUtilChains":false,"runtimeRequestTimeout":"10m"}' > kubelet.json
# The kubelet needs a clock speed, which user-mode-linux does not report.
printf 'processor\t: 0\nphysical id\t: 0\ncore id\t\t: 0\ncpu MHz\t\t: 2000.000\n' > /run/cpuinfo
mount --bind /run/cpuinfo /proc/cpuinfo
modprobe -a overlay bridge veth
systemctl restart containerd
for file in pause.tar "$image"; do ctr -n k8s.io image import "$file" > /dev/null; done
systemd-run --quiet --unit kubelet /srv/kubelet --config /srv/kubelet.json --kubeconfig /srv/kubeconfig --node-ip 10.9.0.2
GUEST

until control get namespace default > /dev/null; do
  [ $SECONDS -lt 600 ]
  sleep 1
done
start kube-controller-manager --kubeconfig kubeconfig --leader-elect=false --secure-port 0 \
  --service-account-private-key-file accounts.key --node-monitor-grace-period 10m
start kube-scheduler --kubeconfig kubeconfig --leader-elect=false --secure-port 0
ip route replace 10.9.1.0/24 via 10.9.0.2
# The times are those of kubeadm's CoreDNS. Nothing is forwarded.
printf '.:53 {\n bind 10.9.0.1\n kubernetes cluster.local in-addr.arpa {\n  kubeconfig %s test\n  ttl 30\n }\n cache 30\n}\n' \
  "$PWD/kubeconfig" > Corefile
start coredns -conf Corefile
for number in 0 1 2 3; do
  cat << END
{"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"volume-$number"},"spec":{"capacity":{"storage":"10Gi"},
 "accessModes":["ReadWriteOnce"],"local":{"path":"/srv/volumes/$number"},
 "nodeAffinity":{"required":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"Exists"}]}]}}}}
END
done | control apply -f - > /dev/null
control wait --for create node/attic --timeout 5m
control wait --for condition=Ready node/attic --timeout 5m
echo READY
cat > /dev/null
