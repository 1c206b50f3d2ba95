# What a pod shares with its node and its containers with each other; its names; a port of the node.
# $ kubectl exec named -- cat /etc/hosts
# ~ box.set.default.svc.cluster.local
# $ kubectl exec named -- tail -n 1 /etc/hosts | tr '\t' ' '
# > 10.1.2.3 far away
# $ kubectl exec named -- cat /etc/resolv.conf | tr '\n' ' '
# > search far.example nameserver 10.9.9.9 options ndots:2
# $ kubectl exec named -c a -- ps
# ~ sleep 3602
# $ kubectl get pod of-the-node -o jsonpath='{.status.hostIP} {.status.podIP}' | tr ' ' '\n' | uniq | wc -l
# > 1
# $ kubectl exec of-the-node -- hostname
# > node3
# $ kubectl exec of-the-node -- ps
# ~ containerd --config
# $ curl -s -m 5 http://$KEELSON_NETWORK.0.12:8088
# ~ Welcome to nginx!
apiVersion: v1
kind: Pod
metadata: {name: named}
spec:
  terminationGracePeriodSeconds: 1
  hostname: box
  subdomain: set
  shareProcessNamespace: true
  hostAliases: [{ip: 10.1.2.3, hostnames: [far, away]}]
  dnsPolicy: None
  dnsConfig: {nameservers: [10.9.9.9], searches: [far.example], options: [{name: ndots, value: "2"}]}
  containers:
  - {name: a, image: "busybox:1", command: [sleep, "3601"]}
  - {name: b, image: "busybox:1", command: [sleep, "3602"]}
---
apiVersion: v1
kind: Pod
metadata: {name: of-the-node}
spec:
  terminationGracePeriodSeconds: 1
  nodeSelector: {kubernetes.io/hostname: node3}
  hostNetwork: true
  hostPID: true
  hostIPC: true
  containers: [{name: c, image: "busybox:1", command: [sleep, "3600"]}]
---
apiVersion: v1
kind: Pod
metadata: {name: at-the-door}
spec:
  terminationGracePeriodSeconds: 1
  nodeSelector: {kubernetes.io/hostname: node2}
  containers: [{name: c, image: "nginx:1", ports: [{containerPort: 80, hostPort: 8088}]}]
