# As whom a container runs, and what it may not do. One that must not be root and would be does not start.
# $ kubectl exec confined -- id
# ~ uid=1000 gid=3000
# $ kubectl exec confined -- grep -E 'CapBnd|NoNewPrivs|Seccomp:' /proc/1/status | tr -d '\t\n'
# > CapBnd:0000000000000400NoNewPrivs:1Seccomp:2
# $ kubectl exec confined -- touch /etc/x
# ! Read-only file system
# $ kubectl exec privileged -- sh -c 'mount -t tmpfs none /mnt && echo mounted'
# > mounted
# $ kubectl describe pod root
# ~ container has runAsNonRoot and image will run as root (pod: "root_default(
apiVersion: v1
kind: Pod
metadata: {name: confined}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: c
    image: busybox:1
    command: [sleep, "3600"]
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
---
apiVersion: v1
kind: Pod
metadata: {name: privileged}
spec:
  terminationGracePeriodSeconds: 1
  containers: [{name: c, image: "busybox:1", command: [sh, -c, "mkdir -p /mnt; exec sleep 3600"],
    securityContext: {privileged: true}}]
---
apiVersion: v1
kind: Pod
metadata: {name: root}
spec:
  securityContext: {runAsNonRoot: true}
  containers: [{name: c, image: "busybox:1"}]
