# With Strict, a process has only the groups that its pod names. The status shows them.
# $ kubectl get pod strict-groups -o jsonpath='{.status.containerStatuses[0].user.linux}'
# > {"gid":3000,"supplementalGroups":[3000,4000],"uid":1000}
# $ kubectl exec strict-groups -- id -G
# > 3000 4000
# $ kubectl get node node3 -o jsonpath='{.status.features}'
# > {"supplementalGroupsPolicy":true}
apiVersion: v1
kind: Pod
metadata: {name: strict-groups}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  terminationGracePeriodSeconds: 1
  securityContext: {runAsUser: 1000, runAsGroup: 3000, supplementalGroups: [4000], supplementalGroupsPolicy: Strict}
  containers: [{name: c, image: "busybox:1", command: [sleep, "3600"]}]
