apiVersion: cd.example.com/v1alpha1
kind: Delivery
metadata: {name: wrong}
spec: {objects: [{apiVersion: v1}]}
