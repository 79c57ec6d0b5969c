apiVersion: v1
kind: Namespace
metadata:
  labels:
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  name: kelvin
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/name: kelvin
  name: kelvin-coordinator
  namespace: kelvin
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: replica
    app.kubernetes.io/name: kelvin
  name: kelvin-replica
  namespace: kelvin
---
apiVersion: v1
data:
  blob-write-rate: "200"
  election: 1s
  heartbeat: 1s
  lease: 500ms
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/name: kelvin
  name: kelvin-coordinator-m42kbf42b7
  namespace: kelvin
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/name: kelvin
  name: kelvin
  namespace: kelvin
spec:
  ports:
  - name: api
    port: 8443
    targetPort: api
  selector:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/name: kelvin
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/name: kelvin
  name: kelvin-peers
  namespace: kelvin
spec:
  clusterIP: None
  ports:
  - name: peer
    port: 7000
    targetPort: peer
  - name: api
    port: 8443
    targetPort: api
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/name: kelvin
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/name: kelvin
  name: kelvin
  namespace: kelvin
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: coordinator
      app.kubernetes.io/name: kelvin
  serviceName: kelvin-peers
  template:
    metadata:
      labels:
        app.kubernetes.io/component: coordinator
        app.kubernetes.io/name: kelvin
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: coordinator
                  app.kubernetes.io/name: kelvin
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - --name=$(POD_NAME)
        - --data-dir=/data
        - --listen=:8443
        - --advertise=https://$(POD_NAME).kelvin-peers.$(POD_NAMESPACE).svc:8443
        - --peer-listen=:7000
        - --peer-advertise=$(POD_NAME).kelvin-peers.$(POD_NAMESPACE).svc:7000
        - --bootstrap-expect=3
        - --peers=kelvin-0.kelvin-peers.$(POD_NAMESPACE).svc:7000,kelvin-1.kelvin-peers.$(POD_NAMESPACE).svc:7000,kelvin-2.kelvin-peers.$(POD_NAMESPACE).svc:7000
        - --tls-cert=/run/kelvin/tls/$(POD_NAME).pem
        - --tls-key=/run/kelvin/tls/$(POD_NAME)-key.pem
        - --tls-ca=/run/kelvin/tls/ca.pem
        - --heartbeat=$(HEARTBEAT)
        - --election=$(ELECTION)
        - --lease=$(LEASE)
        - --blob-write-rate=$(BLOB_WRITE_RATE)
        - --log=json
        - --nats-url=tls://nats.nats.svc:4222
        - --nats-credentials=/run/kelvin/nats/coordinator.creds
        command:
        - coordinator
        - serve
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: HEARTBEAT
          valueFrom:
            configMapKeyRef:
              key: heartbeat
              name: kelvin-coordinator-m42kbf42b7
        - name: ELECTION
          valueFrom:
            configMapKeyRef:
              key: election
              name: kelvin-coordinator-m42kbf42b7
        - name: LEASE
          valueFrom:
            configMapKeyRef:
              key: lease
              name: kelvin-coordinator-m42kbf42b7
        - name: BLOB_WRITE_RATE
          valueFrom:
            configMapKeyRef:
              key: blob-write-rate
              name: kelvin-coordinator-m42kbf42b7
        - name: HOME
          value: /tmp
        image: ghcr.io/kelvin-ebm/kelvin:0.1.0-go
        lifecycle:
          preStop:
            sleep:
              seconds: 3
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /livez
            port: api
            scheme: HTTPS
          periodSeconds: 10
          timeoutSeconds: 8
        name: coordinator
        ports:
        - containerPort: 8443
          name: api
        - containerPort: 7000
          name: peer
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /readyz
            port: api
            scheme: HTTPS
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            cpu: "2"
            memory: 2Gi
          requests:
            cpu: "1"
            ephemeral-storage: 1Gi
            memory: 2Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 900
          httpGet:
            path: /startupz
            port: api
            scheme: HTTPS
          periodSeconds: 2
          timeoutSeconds: 2
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /run/kelvin/tls
          name: tls
          readOnly: true
        - mountPath: /tmp
          name: tmp
        - mountPath: /run/kelvin/nats
          name: nats
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: kelvin-coordinator
      terminationGracePeriodSeconds: 45
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: coordinator
            app.kubernetes.io/name: kelvin
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: tls
        secret:
          defaultMode: 288
          secretName: kelvin-tls
      - emptyDir:
          sizeLimit: 1Gi
        name: tmp
      - name: nats
        secret:
          defaultMode: 288
          secretName: kelvin-nats
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
  - metadata:
      labels:
        app.kubernetes.io/component: coordinator
        app.kubernetes.io/name: kelvin
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 20Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/name: kelvin
  name: kelvin-coordinator
  namespace: kelvin
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: coordinator
      app.kubernetes.io/name: kelvin
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: replicas
    app.kubernetes.io/name: kelvin
  name: replicas
  namespace: kelvin
spec:
  backoffLimitPerIndex: 20
  completionMode: Indexed
  completions: 5
  maxFailedIndexes: 2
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
        - --nats-credentials=/run/nats/replica.creds
        command:
        - replica
        env:
        - name: HOME
          value: /tmp
        - name: KELVIN_NO_INSTALL
          value: "1"
        - name: KELVIN_DIRECT_LISTEN
          value: :7100
        image: ghcr.io/kelvin-ebm/kelvin:0.1.0-cpu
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
          requests:
            cpu: "2"
            ephemeral-storage: 2Gi
            memory: 4Gi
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
        - mountPath: /run/nats
          name: nats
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
      volumes:
      - emptyDir:
          sizeLimit: 2Gi
        name: tmp
      - name: credentials
        secret:
          defaultMode: 288
          secretName: kelvin-join
      - name: nats
        secret:
          defaultMode: 288
          secretName: kelvin-nats-replica
  ttlSecondsAfterFinished: 604800
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: kelvin
  name: default-deny
  namespace: kelvin
spec:
  podSelector: {}
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: kelvin
  name: kelvin-client
  namespace: kelvin
spec:
  egress:
  - ports:
    - port: 8443
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: coordinator
          app.kubernetes.io/name: kelvin
  podSelector:
    matchLabels:
      app.kubernetes.io/component: client
      app.kubernetes.io/name: kelvin
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: kelvin
  name: kelvin-coordinator
  namespace: kelvin
spec:
  egress:
  - ports:
    - port: 7000
      protocol: TCP
    - port: 6222
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: coordinator
          app.kubernetes.io/name: kelvin
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: coordinator
          app.kubernetes.io/name: kelvin
    ports:
    - port: 7000
      protocol: TCP
    - port: 6222
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: replica
          app.kubernetes.io/name: kelvin
    ports:
    - port: 8443
      protocol: TCP
    - port: 4222
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 8443
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: client
          app.kubernetes.io/name: kelvin
    ports:
    - port: 8443
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: coordinator
      app.kubernetes.io/name: kelvin
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: kelvin
  name: kelvin-dns
  namespace: kelvin
spec:
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
    - ipBlock:
        cidr: 169.254.20.10/32
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kelvin
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: kelvin
  name: kelvin-nats
  namespace: kelvin
spec:
  egress:
  - ports:
    - port: 4222
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: nats
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/component
      operator: In
      values:
      - coordinator
      - replica
    matchLabels:
      app.kubernetes.io/name: kelvin
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: kelvin
  name: kelvin-replica
  namespace: kelvin
spec:
  egress:
  - ports:
    - port: 7100
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: replica
          app.kubernetes.io/name: kelvin
  - ports:
    - port: 8443
      protocol: TCP
    - port: 4222
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: coordinator
          app.kubernetes.io/name: kelvin
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: replica
          app.kubernetes.io/name: kelvin
    ports:
    - port: 7100
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: replica
      app.kubernetes.io/name: kelvin
  policyTypes:
  - Ingress
  - Egress
