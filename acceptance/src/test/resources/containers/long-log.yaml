# A log of more than 10 MiB is set aside, and the container goes on in a new one.
# $ ./dev node 1 sh -c 'find /var/log/pods/default_wordy_*/c -name "0.log.*" -size +10M'
# ~ /c/0.log.2
# $ ./dev node 1 sh -c 'find /var/log/pods/default_wordy_*/c -name 0.log -size -1000k'
# ~ /c/0.log
# $ kubectl exec wordy -- sh -c 'echo afterwards > /proc/1/fd/1'; kubectl logs wordy --tail=1
# > afterwards
apiVersion: v1
kind: Pod
metadata: {name: wordy}
spec:
  nodeName: node1
  terminationGracePeriodSeconds: 1
  containers: [{name: c, image: "busybox:1", command: [sh, -c, "yes $(seq -s . 300) | head -n 10000; exec sleep 3600"]}]
