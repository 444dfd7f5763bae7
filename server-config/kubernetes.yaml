# Two nodes on a PostgreSQL of your own. Put in your image and your database, then:
#   kubectl create secret generic lockstep --from-literal=pg-password=... --from-literal=jwt-secret="$(openssl rand -hex 32)"
#   kubectl apply -f server-config/kubernetes.yaml
apiVersion: apps/v1
kind: Deployment
metadata: {name: lockstep}
spec:
  replicas: 2
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app: lockstep}
  template:
    metadata:
      labels: {app: lockstep}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "6632", prometheus.io/path: /metrics/prometheus}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 75
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: lockstep}
      containers:
        - name: lockstep
          image: registry.example/lockstep:2.1.0
          env:
            - {name: LOCKSTEP_PG_HOST, value: db.example}
            - {name: LOCKSTEP_PG_DATABASE, value: lockstep}
            - {name: LOCKSTEP_PG_USER, value: lockstep}
            - {name: LOCKSTEP_PG_PASSWORD_FILE, value: /secrets/pg-password}
            - {name: LOCKSTEP_JWT_ENABLED, value: "true"}
            - {name: LOCKSTEP_JWT_SECRET_FILE, value: /secrets/jwt-secret}
            # For roles on single queues, such as read-write:shop-*, set LOCKSTEP_JWT_QUEUE_ROLES. With an identity provider, replace the
            # secret with all of LOCKSTEP_JWT_JWKS_URL, _ALGORITHM, _ISSUER and _AUDIENCE (docs/security.md).
            # for the probes; the service does not offer this port
            - {name: LOCKSTEP_MANAGEMENT_BIND_ADDRESS, value: 0.0.0.0}
            - {name: LOCKSTEP_WORK_DIR, value: /tmp}
            - {name: LOCKSTEP_LOG_FORMAT, value: json}
            - {name: LOCKSTEP_STOP_DELAY_S, value: "10"}
            # As it is, every message is kept for ever (docs/storage.md). With the next setting, new queues delete a message that is
            # 7 days old once every group has settled it, and a failed message waits 1 second, doubling up to 1 minute, for its retry.
            # Set it before your application creates its queues. Java and Spring consumers have their own back-off (docs/retries.md).
            # - name: LOCKSTEP_QUEUE_DEFAULTS
            #   value: '{"retentionEnabled":true,"completedRetentionSeconds":604800,"retryBackoff":{"initialMs":1000,"maxMs":60000}}'
            # This one deletes dead letters 30 days after their failure, also those that exist already.
            # - {name: LOCKSTEP_DEAD_LETTER_RETENTION_S, value: "2592000"}
          ports:
            - {name: http, containerPort: 6632}
            - {name: management, containerPort: 9990}
          startupProbe:
            httpGet: {path: /health/started, port: management}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 360
          livenessProbe:
            httpGet: {path: /health/live, port: management}
            timeoutSeconds: 6
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: management}
            periodSeconds: 3
            # two checks, each of which waits up to 4 s for the database
            timeoutSeconds: 10
            failureThreshold: 2
          resources:
            requests: {cpu: "1", memory: 1536Mi}
            limits: {memory: 1536Mi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: secrets, mountPath: /secrets, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: secrets, secret: {secretName: lockstep}}
---
apiVersion: v1
kind: Service
metadata: {name: lockstep}
spec:
  selector: {app: lockstep}
  ports:
    - {name: http, port: 6632, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: lockstep}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: lockstep}
