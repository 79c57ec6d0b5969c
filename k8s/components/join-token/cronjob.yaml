apiVersion: batch/v1
kind: CronJob
metadata:
  name: kelvin-join-token
  labels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: client, app.kubernetes.io/instance: join-token}
spec:
  schedule: "17 */8 * * *"
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 4
      activeDeadlineSeconds: 600
      template:
        metadata:
          labels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: client, app.kubernetes.io/instance: join-token}
        spec:
          restartPolicy: Never
          serviceAccountName: kelvin-join-token
          automountServiceAccountToken: true
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 65532
            runAsGroup: 65532
            fsGroup: 65532
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: token
              image: kelvin
              command: [coordinator, k8s, token]
              args:
                - --namespace=$(POD_NAMESPACE)
                - --server=https://kelvin.$(POD_NAMESPACE).svc:8443
                - --ca=/run/kelvin/join/ca.pem
                - --token-file=/run/kelvin/admin/token
                - --patience=5m
              env:
                - name: POD_NAMESPACE
                  valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
                - {name: HOME, value: /tmp}
              resources:
                requests: {cpu: 50m, memory: 128Mi, ephemeral-storage: 64Mi}
                limits: {cpu: 500m, memory: 128Mi}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              volumeMounts:
                - {name: admin, mountPath: /run/kelvin/admin, readOnly: true}
                - {name: authority, mountPath: /run/kelvin/join, readOnly: true}
                - {name: tmp, mountPath: /tmp}
          volumes:
            - name: admin
              secret: {secretName: kelvin-admin, defaultMode: 288} # 0440
            - name: authority
              secret:
                secretName: kelvin-join
                defaultMode: 288
                items: [{key: ca.pem, path: ca.pem}]
            - name: tmp
              emptyDir: {sizeLimit: 64Mi}
