# Migrates the schema as its owner (docs/install.md). Put in your image and your database.
apiVersion: batch/v1
kind: Job
metadata: {name: lockstep-migrate}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: migrate
          image: registry.example/lockstep:2.1.0
          args: [migrate, --grant=lockstep_node]
          env:
            - {name: LOCKSTEP_PG_URL, value: "jdbc:postgresql://db.example/shop"}
            - {name: LOCKSTEP_PG_USER, value: lockstep}
            - {name: LOCKSTEP_PG_PASSWORD, valueFrom: {secretKeyRef: {name: lockstep-owner, key: password}}}
          resources:
            requests: {cpu: 500m, memory: 512Mi}
            limits: {memory: 512Mi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
