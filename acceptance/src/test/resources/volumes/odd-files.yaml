# A subPath whose real name is not UTF-8, or is 75 KB long, neither keeps later pods from starting nor ends statistics.
# $ kubectl logs latin -c c
# > moved
# $ kubectl exec latin -- cat /part/file /deep/file
# > found\nstill
# $ kubectl patch pod bystander -p '{"spec":{"schedulingGates":null}}' >&2 && kubectl exec bystander -- echo started
# > started
# $ kubectl get --raw /api/v1/nodes/$(kubectl get pod latin -o jsonpath={.spec.nodeName})/proxy/stats/summary
# ~ "name":"latin"
# This pod writes 2 MiB to each of six places that are easy to miss. Only all six together exceed the limit.
# $ kubectl get pod hiding -o jsonpath='{.status.reason}: {.status.message}'
# > Evicted: Pod ephemeral local storage usage exceeds the total limit of containers 12Mi.
apiVersion: v1
kind: Pod
metadata: {name: latin}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, emptyDir: {}}]
  initContainers:
  - name: name
    image: busybox:1
    command: [sh, -ec, 'cd /v; name=$(printf "caf\351\r"); mkdir $name; echo found >$name/file; ln -s $name link']
    volumeMounts: [{name: v, mountPath: /v}]
  containers:
  - name: c
    image: busybox:1
    volumeMounts:
    - {name: v, mountPath: /v}
    - {name: v, mountPath: /part, subPath: link}
    - {name: v, mountPath: /deep, subPath: deep}
    command:
    - sh
    - -ec
    - |
      cd /v
      echo still >deep/file
      long=$(printf %0250d 0)
      for level in $(seq 300); do mkdir next; mv deep next/$long; mv next deep; done
      echo moved
      exec sleep 3600
---
apiVersion: v1
kind: Pod
metadata: {name: bystander}
spec:
  schedulingGates: [{name: example.com/later}]
  terminationGracePeriodSeconds: 1
  containers: [{name: c, image: "busybox:1", command: [sleep, "3600"]}]
---
apiVersion: v1
kind: Pod
metadata: {name: hiding}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, emptyDir: {}}]
  containers:
  - name: c
    image: busybox:1
    resources: {limits: {ephemeral-storage: 12Mi}}
    volumeMounts: [{name: v, mountPath: /v}]
    command:
    - sh
    - -ec
    - |
      write() { head -c 2097152 /dev/urandom >>"$1"; }
      long=$(printf %0250d 0)
      for top in / /v; do
        cd $top
        mkdir deep
        write deep/file
        for level in $(seq 40); do mkdir next; mv deep next/$long; mv next deep; done
      done
      for file in "$(printf 'caf\351')" /dev/termination-log /etc/hosts /etc/resolv.conf; do write "$file"; done
      exec sleep 3600
