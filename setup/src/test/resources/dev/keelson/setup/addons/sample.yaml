# Not valid for a real server: the objects have only the fields that the commands read.
apiVersion: v1
kind: Namespace
metadata: {name: keelson-registry}
---
apiVersion: example.com/v1
kind: Route
metadata: {name: sample, namespace: keelson-registry, annotations: {keelson.dev/optional: "true"}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: routes.example.com}
spec: {group: example.com, names: {kind: Route}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "keelson:sample"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: sample, namespace: keelson-registry}
data: {inline: a}
dataFiles: [sample/rules.txt]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: sample, namespace: keelson-registry}
spec: {template: {spec: {volumes: [{name: rules, configMap: {name: sample}}]}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: sample, namespace: keelson-registry}
spec: {replicas: 1, volumeClaimTemplates: [{metadata: {name: data}}]}
