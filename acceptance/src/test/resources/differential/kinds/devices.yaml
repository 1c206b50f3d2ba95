DeviceClass:
  apiVersion: resource.k8s.io/v1
  resource: deviceclasses
  objects:
  - spec:
      selectors: [{cel: {expression: "device.driver == 'a'"}}]
      config: [{opaque: {driver: a.example.com, parameters: {a: b}}}]
ResourceClaim:
  apiVersion: resource.k8s.io/v1
  resource: resourceclaims
  weight: 3
  subresources: {status: {}}
  objects:
  - spec:
      devices:
        requests: [{name: a, exactly: {deviceClassName: a}}, {name: b, firstAvailable: [{name: a, deviceClassName: a}]}]
        constraints: [{requests: [a], matchAttribute: example.com/a}]
    status:
      allocation: {devices: {results: [{request: a, driver: a.example.com, pool: a, device: a}]}}
      reservedFor: [{resource: pods, name: a, uid: a}]
      devices: [{driver: a.example.com, pool: a, device: a}]
ResourceClaimTemplate:
  apiVersion: resource.k8s.io/v1
  resource: resourceclaimtemplates
  objects: [{spec: {spec: {devices: {requests: [{name: a, exactly: {deviceClassName: a}}]}}}}]
ResourceSlice:
  apiVersion: resource.k8s.io/v1
  resource: resourceslices
  weight: 2
  objects:
  - spec:
      driver: a.example.com
      nodeName: a
      pool: {name: a, generation: 1, resourceSliceCount: 1}
      devices: [{name: a, attributes: {a: {int: 1}, b: {version: 1.0.0}}, capacity: {a: {value: 1Gi}}}]
