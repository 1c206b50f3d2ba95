# Continuous delivery: objects that hold other objects, of which nothing may be lost.
# $ kubectl get delivery shop -o jsonpath='{.spec.objects[0].spec.anything}'
# > goes
# $ kubectl create --dry-run=server -f deliveries/nameless.yaml
# ! spec.objects[0].kind: Required value
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: deliveries.cd.example.com}
spec:
  group: cd.example.com
  scope: Namespaced
  names: {plural: deliveries, singular: delivery, kind: Delivery, listKind: DeliveryList}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              objects:
                type: array
                items: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: cd.example.com/v1alpha1
kind: Delivery
metadata: {name: shop}
spec: {objects: [{apiVersion: v1, kind: Thing, metadata: {name: a}, spec: {anything: goes}}]}
