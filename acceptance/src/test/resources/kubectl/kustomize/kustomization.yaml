namePrefix: k-
configMapGenerator:
- name: made
  literals: [a=b]
generatorOptions: {disableNameSuffixHash: true}
