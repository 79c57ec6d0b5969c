# Jobs and JobSets wait in a queue of Kueue until there is room for all their pods. Write the available resources into queues.yaml. Kueue
# counts the pods when it admits a Job: if you change the size of a running Job, it is queued again.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [queues.yaml]
patches:
  - target: {kind: Job|JobSet, labelSelector: app.kubernetes.io/component=replica}
    patch: |
      - op: add
        path: /metadata/labels/kueue.x-k8s.io~1queue-name
        value: kelvin
      - op: add
        path: /spec/suspend
        value: true
  # Kueue wants a ready pod for every index, and would evict a Job that has given one up again and again. So the Job fails instead.
  - target: {kind: Job, labelSelector: app.kubernetes.io/component=replica}
    patch: |
      - {op: add, path: /spec/maxFailedIndexes, value: 0}
  - target: {kind: JobSet, labelSelector: app.kubernetes.io/component=replica}
    patch: |
      - {op: add, path: /spec/replicatedJobs/0/template/spec/maxFailedIndexes, value: 0}
