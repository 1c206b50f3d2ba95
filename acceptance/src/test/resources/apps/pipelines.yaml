# A pipeline server whose webhook configurations are filled in by itself, later; its tasks may hold anything.
# $ kubectl get tasks build -o jsonpath='{.spec.steps[0].anything.goes}'
# > true
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: pipelines}
webhooks:
- name: webhook.pipelines.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Fail
  clientConfig: {service: {namespace: default, name: pipelines-webhook}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: tasks.pipelines.example.com}
spec:
  group: pipelines.example.com
  scope: Namespaced
  names: {plural: tasks, singular: task, kind: Task, listKind: TaskList}
  versions:
  - name: v1beta1
    served: true
    storage: false
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              steps: {type: array, x-kubernetes-preserve-unknown-fields: true, items: {type: object}}
---
apiVersion: pipelines.example.com/v1
kind: Task
metadata: {name: build}
spec: {steps: [{name: compile, anything: {goes: true}}]}
