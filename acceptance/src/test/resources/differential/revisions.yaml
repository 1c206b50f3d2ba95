# The parts from which RevisionEpisodes builds its definitions and requests.

# Of both spec and status. Each revision picks a schema for each version, so old values may violate new schemas.
fields:
  replicas:
    schemas: [{type: integer}, {type: integer}, {type: integer, default: 1}, {type: integer, maximum: 2}]
    values: [0, 1, 2, 2, 3, 3]
  text:
    schemas: [{type: string}, {type: string, default: d}, {type: string, maxLength: 1}, {type: string, enum: [a, cc]}]
    values: [a, a, b, cc]
  port:
    schemas: [{x-kubernetes-int-or-string: true}, {x-kubernetes-int-or-string: true, default: 80}]
    values: [8080, http]
  inner:
    schemas:
    - {type: object, properties: {a: {type: number}, b: {type: string}}}
    - {type: object, properties: {a: {type: number}, b: {type: string, default: d}}, default: {}}
    - {type: object, properties: {a: {type: number}, b: {type: string}}, required: [a]}
    values: [{}, {a: 1.5}, {a: 2, b: c}, {b: c, unknown: 1}]
  names:
    schemas:
    - {type: array, items: {type: string}}
    - {type: array, items: {type: string}, maxItems: 1}
    values: [[a], [a, b], [b, a]]
  steps:
    schemas:
    - type: array
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items: {type: object, required: [name], properties: {name: {type: string}, size: {type: integer}}}
    - type: array
      maxItems: 1
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items: {type: object, required: [name], properties: {name: {type: string}, size: {type: integer}}}
    - type: array
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items: {type: object, required: [name], properties: {name: {type: string}, size: {type: integer, maximum: 1}}}
    values:
    - [{name: a, size: 2}]
    - [{name: a, size: 2}, {name: b}]
    - [{name: b}, {name: a, size: 2}]

subresources:
- {}
- {status: {}}
- {scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}}
- {status: {}, scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}}
- status: {}
  scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .status.text}

columns:
- {name: Replicas, type: integer, jsonPath: .spec.replicas, description: How many., format: int32}
- {name: Rounded, type: integer, jsonPath: .spec.inner.a, priority: 1}
- {name: Inner, type: string, jsonPath: .spec.inner}
- {name: Names, type: string, jsonPath: '.spec.names[*]'}
- {name: Step, type: number, jsonPath: '.spec.steps[?(@.name=="a")].size'}
- {name: Date, type: date, jsonPath: .spec.port}
- {name: Flag, type: boolean, jsonPath: .status.text}

scales: [{spec: {replicas: 2}}, {spec: {replicas: 3}}, {spec: {replicas: 0}}, {status: {replicas: 5}}]

# Never stored, because only Keelson accepts the updates of an object that has got them before its scale.
dryPatches: [{spec: {replicas: -1}}, {spec: {replicas: 2147483648}}, {status: {replicas: -1}}]

patches: [{}, {metadata: {labels: {a: b}}}, {metadata: {labels: null}}, {spec: {replicas: null, text: null}}]
