apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: digits
    app.kubernetes.io/name: kelvin
    kueue.x-k8s.io/queue-name: lab
  name: digits
  namespace: kelvin
spec:
  backoffLimitPerIndex: 20
  completionMode: Indexed
  completions: 9
  maxFailedIndexes: 0
  parallelism: 9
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
        app.kubernetes.io/instance: digits
        app.kubernetes.io/name: kelvin
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - --coordinator=https://kelvin.kelvin.svc:8443
        - --token-file=/run/kelvin/token
        - --ca=/run/kelvin/ca.pem
        - --experiment=digits
        - --id=digits-$(JOB_COMPLETION_INDEX)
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
            memory: 8Gi
            nvidia.com/gpu: "1"
          requests:
            cpu: "2"
            memory: 8Gi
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
        - mountPath: /data
          name: data-0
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
      - name: data-0
        persistentVolumeClaim:
          claimName: digits
          readOnly: true
  ttlSecondsAfterFinished: 604800
