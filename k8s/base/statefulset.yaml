apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kelvin
  labels:
    app.kubernetes.io/name: kelvin
    app.kubernetes.io/component: coordinator
spec:
  replicas: 3
  serviceName: kelvin-peers
  # None of them is ready without a majority, so all must start at the same time. Updates still replace one at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  # The data stay if this is deleted: kubectl delete pvc -l app.kubernetes.io/component=coordinator deletes it.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: kelvin
      app.kubernetes.io/component: coordinator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kelvin
        app.kubernetes.io/component: coordinator
    spec:
      serviceAccountName: kelvin-coordinator
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: kelvin
                    app.kubernetes.io/component: coordinator
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: kelvin
              app.kubernetes.io/component: coordinator
      containers:
        - name: coordinator
          image: kelvin
          command: [coordinator, serve]
          # All have the same value. If three empty coordinators see each other, the first one creates the cluster; a coordinator with data
          # never does.
          args:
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
            - --nats-listen=:4222
            - --nats-advertise=tls://$(POD_NAME).kelvin-peers.$(POD_NAMESPACE).svc:4222
            - --nats-cluster-listen=:6222
            - --nats-routes=kelvin-0.kelvin-peers.$(POD_NAMESPACE).svc:6222,kelvin-1.kelvin-peers.$(POD_NAMESPACE).svc:6222,kelvin-2.kelvin-peers.$(POD_NAMESPACE).svc:6222
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: HEARTBEAT
              valueFrom: {configMapKeyRef: {name: kelvin-coordinator, key: heartbeat}}
            - name: ELECTION
              valueFrom: {configMapKeyRef: {name: kelvin-coordinator, key: election}}
            - name: LEASE
              valueFrom: {configMapKeyRef: {name: kelvin-coordinator, key: lease}}
            - name: BLOB_WRITE_RATE
              valueFrom: {configMapKeyRef: {name: kelvin-coordinator, key: blob-write-rate}}
            - name: HOME
              value: /tmp
          ports:
            - {name: api, containerPort: 8443}
            - {name: nats, containerPort: 4222}
            - {name: routes, containerPort: 6222}
            - {name: peer, containerPort: 7000}
          resources:
            requests: {cpu: "1", memory: 2Gi, ephemeral-storage: 1Gi}
            limits: {cpu: "2", memory: 2Gi}
          # Up to half an hour: a coordinator waits for the others, and a restart would not help.
          startupProbe:
            httpGet: {path: /startupz, port: api, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 900
          # The check itself gives up after five seconds.
          livenessProbe:
            httpGet: {path: /livez, port: api, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 8
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: api, scheme: HTTPS}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          # Clients are sent to other coordinators before the port closes. SIGTERM makes a leader hand over the leadership.
          lifecycle:
            preStop: {sleep: {seconds: 3}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tls, mountPath: /run/kelvin/tls, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tls
          secret:
            secretName: kelvin-tls
            defaultMode: 288 # 0440: readable by its owner and the group of the pod
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          app.kubernetes.io/name: kelvin
          app.kubernetes.io/component: coordinator
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 20Gi}}
