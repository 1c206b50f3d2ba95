# What courses on containers show on a machine, done in a node: network namespaces, control groups, layers, capabilities.
# $ ./dev node 1 sh -c 'ip netns add blue && nsenter --net=/var/run/netns/blue ip -o link; ip netns list; ip netns delete blue'
# ~ lo: <LOOPBACK>
# $ pod=*pod$(kubectl get pod inside -o jsonpath={.metadata.uid} | tr - '?')*; ./dev node 1 sh -c "cd /sys/fs/cgroup; cat memory/kubepods*/$pod/memory.limit_in_bytes || cat kubepods*/$pod/memory.max"
# > 134217728
# $ pod=*pod$(kubectl get pod inside -o jsonpath={.metadata.uid} | tr - '?')*; ./dev node 1 sh -c "cd /sys/fs/cgroup; cat cpu/kubepods*/$pod/cpu.cfs_quota_us || cut -d' ' -f1 kubepods*/$pod/cpu.max"
# > 20000
# $ ./dev node 1 sh -c 'ctr containers rm layers; ctr run --rm docker.io/library/nginx:1 layers sh -c "echo hello >/new; grep -o upperdir=[^,]* /proc/mounts" | sed s/upperdir=//' 2>&1
# ~ /snapshots/
# $ ./dev node 1 sh -c 'ctr run --rm --cap-drop CAP_NET_BIND_SERVICE docker.io/library/nginx:1 shut'
# ! bind() to 0.0.0.0:80 failed (13: Permission denied)
# $ ./dev node 1 ctr images pull --hosts-dir /var/lib/keelson-agent/containerd/registries docker.io/library/busybox:latest >&2 && ./dev node 1 ctr images ls -q
# ~ docker.io/library/busybox:latest
# $ ./dev node 1 ctr run --rm --cni docker.io/library/busybox:latest raw ping -c 1 $KEELSON_NETWORK.0.1 2>&1
# ~ 1 packets received
# $ ./dev node 1 ctr run --rm --cni --cap-drop CAP_NET_RAW docker.io/library/busybox:latest raw ping -c 1 $KEELSON_NETWORK.0.1
# ! ping: permission denied
apiVersion: v1
kind: Pod
metadata: {name: inside}
spec:
  nodeName: node1
  terminationGracePeriodSeconds: 1
  containers: [{name: c, image: "nginx:1", resources: {limits: {cpu: 200m, memory: 128Mi}}}]
