# A rule restarts all containers, from the first init container.
# $ kubectl logs restarts-all -c trigger
# > init init
# $ kubectl get pod restarts-all -o jsonpath='{.status.phase} {..restartCount}'
# > Running 1 1 1
apiVersion: v1
kind: Pod
metadata: {name: restarts-all}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  volumes: [{name: notes, emptyDir: {}}]
  initContainers:
  - name: init
    image: busybox:1
    command: [sh, -c, "echo init >>/notes/runs"]
    volumeMounts: &notes [{name: notes, mountPath: /notes}]
  containers:
  - name: bystander
    image: busybox:1
    command: [sh, -c, "touch /notes/up; sleep 3600"]
    volumeMounts: *notes
  - name: trigger
    image: busybox:1
    command: [sh, -c, "until test -e /notes/up; do sleep 0.1; done; test $(wc -l </notes/runs) = 2 || exit 88;
      echo $(cat /notes/runs); sleep 3600"]
    volumeMounts: *notes
    restartPolicy: Never
    restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [88]}}]
