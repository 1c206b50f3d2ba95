# What goes wrong, in the words that people look for.
# $ kubectl get pod greedy -o jsonpath='{.status.containerStatuses[0].state.terminated.reason}'
# > OOMKilled
# $ kubectl get pod writer -o jsonpath='{.status.reason}: {.status.message}'
# > Evicted: Pod ephemeral local storage usage exceeds the total limit of containers 1Mi.
# $ kubectl describe pod unset
# ~ Error: configmap "nowhere" not found
# $ kubectl describe pod unmounted
# ~ MountVolume.SetUp failed for volume "v" : secret "nowhere" not found
# $ kubectl describe pod unnamed
# ~ couldn't parse image name "BusyBox": invalid reference format: repository name (library/BusyBox) must be lowercase
# $ kubectl describe pod absent
# ~ Failed to pull image "busybox:no-such-tag": rpc error: code = 
# $ kubectl describe pod wordless
# ~ not found in $PATH
# $ kubectl logs last-words --previous
# > begun
# $ kubectl get pod last-words -o jsonpath='{.status.containerStatuses[0].lastState.terminated.exitCode}'
# > 3
# $ kubectl describe pod last-words
# ~ Back-off restarting failed container c in pod last-words_default
# $ ./dev node 1 sh -c 'nft add table ip away; nft add chain ip away out "{ type filter hook output priority 0; }"; nft add rule ip away out tcp dport 5000 reject with tcp reset'; kubectl run late --image=redis:7 --overrides='{"spec":{"nodeName":"node1"}}' 2>&1; for i in $(seq 60); do kubectl get pod late | grep ImagePullBackOff && break; sleep 1; done; ./dev node 1 nft delete table ip away
# ~ ImagePullBackOff
# $ kubectl get pod late --no-headers | tr -s ' '
# ~ late 1/1 Running
# $ timeout 30 kubectl delete pod stubborn --grace-period=2
# ~ pod "stubborn" deleted
apiVersion: v1
kind: Pod
metadata: {name: greedy}
spec:
  restartPolicy: Never
  containers: [{name: c, image: "busybox:1", command: [sh, -c, "all=x; while :; do all=$all$all; done"],
    resources: {limits: {memory: 20Mi}}}]
---
apiVersion: v1
kind: Pod
metadata: {name: writer}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: busybox:1
    command: [sh, -c, "dd if=/dev/zero of=/tmp/much bs=1M count=5; exec sleep 3600"]
    resources: {limits: {ephemeral-storage: 1Mi}}
---
apiVersion: v1
kind: Pod
metadata: {name: unset}
spec: {containers: [{name: c, image: "busybox:1", envFrom: [{configMapRef: {name: nowhere}}]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: unmounted}
spec:
  containers: [{name: c, image: "busybox:1", volumeMounts: [{name: v, mountPath: /v}]}]
  volumes: [{name: v, secret: {secretName: nowhere}}]
---
apiVersion: v1
kind: Pod
metadata: {name: unnamed}
spec: {containers: [{name: c, image: BusyBox}]}
---
apiVersion: v1
kind: Pod
metadata: {name: absent}
spec: {containers: [{name: c, image: "busybox:no-such-tag"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: wordless}
spec: {containers: [{name: c, image: "busybox:1", command: [no-such-program]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: last-words}
spec: {containers: [{name: c, image: "busybox:1", command: [sh, -c, "echo begun; exit 3"]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: stubborn}
spec: {containers: [{name: c, image: "busybox:1", command: [sh, -c, "trap '' TERM; while :; do sleep 1; done"]}]}
