# Each pod gets ids of its own, and sees the owners of its volumes' files as the node has them.
# $ for pod in users-a users-b; do kubectl exec $pod -- awk '$1 == 0 && $2 > 0 && $3 == 65536' /proc/1/uid_map; done | uniq | wc -l
# > 2
# $ kubectl exec users-a -- sh -c 'touch /disk/x /memory/x /part/x /x && stat -c %u:%g /disk/x /memory/x /part/x /x /etc/hosts'
# > 0:2000\n0:2000\n0:2000\n0:0\n0:0
# $ kubectl exec users-a -- cat /var/run/secrets/kubernetes.io/serviceaccount/namespace
# > default
# $ kubectl exec users-a -- nslookup kubernetes.default.svc.cluster.local
# ~ Address
# $ kubectl exec users-a -- ls /image/bin
# ~ busybox
# $ for pod in users-a users-b; do kubectl exec $pod -- awk '$2 == "/proc/sys" { n++ } END { print n + 0 }' /proc/mounts; done
# > 1\n0
apiVersion: v1
kind: Pod
metadata: {name: users-a}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  terminationGracePeriodSeconds: 1
  hostUsers: false
  securityContext: {fsGroup: 2000}
  volumes:
  - {name: disk, emptyDir: {}}
  - {name: memory, emptyDir: {medium: Memory}}
  - {name: image, image: {reference: "busybox:1"}}
  containers:
  - name: c
    image: busybox:1
    command: [sleep, "3600"]
    volumeMounts:
    - {name: disk, mountPath: /disk}
    - {name: disk, mountPath: /part, subPath: part}
    - {name: memory, mountPath: /memory}
    - {name: image, mountPath: /image}
---
apiVersion: v1
kind: Pod
metadata: {name: users-b}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  terminationGracePeriodSeconds: 1
  hostUsers: false
  containers: [{name: c, image: "busybox:1", command: [sleep, "3600"], securityContext: {procMount: Unmasked}}]
