apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata:
  labels:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: replicas
    app.kubernetes.io/name: kelvin
    kueue.x-k8s.io/queue-name: kelvin
  name: replicas
  namespace: kelvin
spec:
  failurePolicy:
    maxRestarts: 10
    rules:
    - action: FailJobSet
      name: hopeless
      onJobFailureReasons:
      - FailedIndexes
      - MaxFailedIndexesExceeded
      - PodFailurePolicy
  replicatedJobs:
  - name: replica
    replicas: 1
    template:
      spec:
        backoffLimitPerIndex: 20
        completionMode: Indexed
        completions: 5
        maxFailedIndexes: 0
        parallelism: 5
        podFailurePolicy:
          rules:
          - action: Ignore
            onPodConditions:
            - status: "True"
              type: DisruptionTarget
          - action: FailIndex
            onExitCodes:
              containerName: replica
              operator: In
              values:
              - 42
              - 43
          - action: Ignore
            onExitCodes:
              containerName: replica
              operator: In
              values:
              - 143
        podReplacementPolicy: Failed
        successPolicy:
          rules:
          - succeededCount: 1
        template:
          metadata:
            labels:
              app.kubernetes.io/component: replica
              app.kubernetes.io/instance: replicas
              app.kubernetes.io/name: kelvin
          spec:
            automountServiceAccountToken: false
            containers:
            - args:
              - --coordinator=https://kelvin.kelvin.svc:8443
              - --token-file=/run/kelvin/token
              - --ca=/run/kelvin/ca.pem
              - --experiment=replicas
              - --id=replicas-$(JOB_COMPLETION_INDEX)
              - --health=:8081
              - --grace=25s
              command:
              - replica
              env:
              - name: HOME
                value: /tmp
              - name: KELVIN_NO_INSTALL
                value: "1"
              - name: KELVIN_DIRECT_LISTEN
                value: :7100
              - name: KELVIN_BACKEND
                value: xla:cuda
              image: ghcr.io/kelvin-ebm/kelvin:0.1.0-cuda13
              livenessProbe:
                failureThreshold: 3
                httpGet:
                  path: /livez
                  port: health
                  scheme: HTTP
                periodSeconds: 10
                timeoutSeconds: 5
              name: replica
              ports:
              - containerPort: 8081
                name: health
                protocol: TCP
              - containerPort: 7100
                name: direct
                protocol: TCP
              readinessProbe:
                failureThreshold: 3
                httpGet:
                  path: /livez
                  port: health
                  scheme: HTTP
                periodSeconds: 5
                timeoutSeconds: 2
              resources:
                limits:
                  cpu: "2"
                  memory: 4Gi
                  nvidia.com/gpu: "1"
                requests:
                  cpu: "2"
                  ephemeral-storage: 2Gi
                  memory: 4Gi
                  nvidia.com/gpu: "1"
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                  - ALL
                readOnlyRootFilesystem: true
              startupProbe:
                failureThreshold: 120
                httpGet:
                  path: /livez
                  port: health
                  scheme: HTTP
                periodSeconds: 5
                timeoutSeconds: 2
              volumeMounts:
              - mountPath: /tmp
                name: tmp
              - mountPath: /run/kelvin
                name: credentials
                readOnly: true
            enableServiceLinks: false
            restartPolicy: Never
            securityContext:
              fsGroup: 65532
              runAsGroup: 65532
              runAsNonRoot: true
              runAsUser: 65532
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kelvin-replica
            terminationGracePeriodSeconds: 30
            tolerations:
            - effect: NoSchedule
              key: nvidia.com/gpu
              operator: Exists
            volumes:
            - emptyDir:
                sizeLimit: 2Gi
              name: tmp
            - name: credentials
              secret:
                defaultMode: 288
                secretName: kelvin-join
  suspend: true
  ttlSecondsAfterFinished: 604800
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: ClusterQueue
metadata:
  labels:
    app.kubernetes.io/name: kelvin
  name: kelvin
  namespace: kelvin
spec:
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: kelvin
  resourceGroups:
  - coveredResources:
    - cpu
    - memory
    - ephemeral-storage
    - nvidia.com/gpu
    flavors:
    - name: kelvin
      resources:
      - name: cpu
        nominalQuota: 64
      - name: memory
        nominalQuota: 256Gi
      - name: ephemeral-storage
        nominalQuota: 1Ti
      - name: nvidia.com/gpu
        nominalQuota: 16
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: LocalQueue
metadata:
  labels:
    app.kubernetes.io/name: kelvin
  name: kelvin
  namespace: kelvin
spec:
  clusterQueue: kelvin
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: ResourceFlavor
metadata:
  labels:
    app.kubernetes.io/name: kelvin
  name: kelvin
  namespace: kelvin
