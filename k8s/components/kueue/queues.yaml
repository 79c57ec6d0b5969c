apiVersion: kueue.x-k8s.io/v1beta2
kind: ResourceFlavor
metadata:
  name: kelvin
  labels: {app.kubernetes.io/name: kelvin}
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: ClusterQueue
metadata:
  name: kelvin
  labels: {app.kubernetes.io/name: kelvin}
spec:
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kelvin}}
  resourceGroups:
    - coveredResources: [cpu, memory, ephemeral-storage, nvidia.com/gpu]
      flavors:
        - name: kelvin
          resources:
            - {name: cpu, nominalQuota: 64}
            - {name: memory, nominalQuota: 256Gi}
            - {name: ephemeral-storage, nominalQuota: 1Ti}
            - {name: nvidia.com/gpu, nominalQuota: 16}
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: LocalQueue
metadata:
  name: kelvin
  labels: {app.kubernetes.io/name: kelvin}
spec:
  clusterQueue: kelvin
