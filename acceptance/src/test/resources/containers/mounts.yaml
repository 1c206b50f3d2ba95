# Types of hostPath; memory that is as large as the pod's limit. A volume that nobody mounts holds nothing up.
# $ kubectl exec mounts -- stat -c '%F,' /directory /made /socket /device | tr -d '\n'
# > directory,regular empty file,socket,character special file,
# $ kubectl exec mounts -- grep ' /memory ' /proc/mounts
# ~ size=65536k
# A privileged container for debugging, as "kubectl debug --profile=sysadmin" adds it, with a volume that was not needed so far.
# $ kubectl get pod mounts -o json | sed 's|^    "spec": {|&"ephemeralContainers": [{"name": "admin", "image": "busybox:1", "command": ["sh", "-c", "mount -t tmpfs none /tmp \&\& cat /late/word"], "securityContext": {"privileged": true}, "volumeMounts": [{"name": "late", "mountPath": "/late"}]}],|' | kubectl replace --raw /api/v1/namespaces/default/pods/mounts/ephemeralcontainers -f - >/dev/null; kubectl logs mounts -c admin
# > mounted late
# $ kubectl describe pod mistyped
# ~ hostPath type check failed: /dev/null is not a block device
# $ kubectl describe pod of-a-cloud
# ~ cinder volumes need a cloud provider and are not supported
# $ kubectl get pod outgrown -o jsonpath='{.status.reason}: {.status.message}'
# > Evicted: Usage of EmptyDir volume "v" exceeds the limit "1Mi".
apiVersion: v1
kind: ConfigMap
metadata: {name: late}
data: {word: mounted late}
---
apiVersion: v1
kind: Pod
metadata: {name: mounts}
spec:
  terminationGracePeriodSeconds: 1
  volumes:
  - {name: directory, hostPath: {path: /var/log, type: Directory}}
  - {name: made, hostPath: {path: /var/lib/made, type: FileOrCreate}}
  - {name: socket, hostPath: {path: /run/keelson/containerd/containerd.sock, type: Socket}}
  - {name: device, hostPath: {path: /dev/null, type: CharDevice}}
  - {name: memory, emptyDir: {medium: Memory}}
  - {name: unused, secret: {secretName: nowhere}}
  - {name: late, configMap: {name: late}}
  containers:
  - name: c
    image: busybox:1
    command: [sleep, "3600"]
    resources: {limits: {memory: 64Mi}}
    volumeMounts:
    - {name: directory, mountPath: /directory, readOnly: true}
    - {name: made, mountPath: /made}
    - {name: socket, mountPath: /socket}
    - {name: device, mountPath: /device}
    - {name: memory, mountPath: /memory}
---
apiVersion: v1
kind: Pod
metadata: {name: mistyped}
spec:
  volumes: [{name: v, hostPath: {path: /dev/null, type: BlockDevice}}]
  containers: [{name: c, image: "busybox:1", volumeMounts: [{name: v, mountPath: /v}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: of-a-cloud}
spec:
  volumes: [{name: v, cinder: {volumeID: d}}]
  containers: [{name: c, image: "busybox:1", volumeMounts: [{name: v, mountPath: /v}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: outgrown}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, emptyDir: {sizeLimit: 1Mi}}]
  containers:
  - name: c
    image: busybox:1
    command: [sh, -c, "dd if=/dev/zero of=/v/much bs=1M count=2; exec sleep 3600"]
    volumeMounts: [{name: v, mountPath: /v}]
