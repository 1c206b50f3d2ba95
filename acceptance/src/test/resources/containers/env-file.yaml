# Variables from a file that an init container has written, and a host name that overrides all others.
# $ kubectl exec env-file -c c -- sh -c 'echo "$WORD|$LINES|${ABSENT-unset}"'
# > $HOME|a\nb|unset
# $ kubectl exec env-file -c c -- sh -c 'hostname; tail -n 1 /etc/hosts | cut -f 2-'
# > other.example\nother.example
# $ kubectl get pod env-file -o jsonpath='{.status.containerStatuses[?(@.name=="outside")].state.waiting.message}'
# ~ env file "link" of volume "v" leads out of the volume
# $ kubectl get pod env-file -o jsonpath='{.status.containerStatuses[?(@.name=="pipe")].state.waiting.message}'
# > env file "pipe" of volume "v" is not a regular file
apiVersion: v1
kind: Pod
metadata: {name: env-file}
spec:
  terminationGracePeriodSeconds: 1
  hostname: ignored
  subdomain: ignored
  hostnameOverride: other.example
  volumes: [{name: v, emptyDir: {}}]
  initContainers:
  - name: write
    image: busybox:1
    volumeMounts: [{name: v, mountPath: /v}]
    command:
    - sh
    - -c
    - |
      cat >/v/env <<'END'
      WORD='$HOME'
      LINES='a
      b'
      END
      ln -s env /v/near; ln -s ../../../etc-hosts /v/link; mkfifo /v/pipe
  containers:
  - name: c
    image: busybox:1
    command: [sleep, "3600"]
    env:
    - {name: WORD, valueFrom: {fileKeyRef: {volumeName: v, path: env, key: WORD}}}
    - {name: LINES, valueFrom: {fileKeyRef: {volumeName: v, path: near, key: LINES}}}
    - {name: ABSENT, valueFrom: {fileKeyRef: {volumeName: v, path: none, key: ABSENT, optional: true}}}
  - {name: outside, image: "busybox:1", env: [{name: X, valueFrom: {fileKeyRef: {volumeName: v, path: link, key: X}}}]}
  - {name: pipe, image: "busybox:1", env: [{name: X, valueFrom: {fileKeyRef: {volumeName: v, path: pipe, key: X}}}]}
