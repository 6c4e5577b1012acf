apiVersion: v1
kind: ConfigMap
metadata:
  name: catalogue-db-schema
data:
  schema.sql: |
    {{- .Files.Get "files/catalogue-db.sql" | nindent 4 }}
---
# CloudNativePG: one primary, two standbys, automatic failover behind the service catalogue-db-rw.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: catalogue-db
spec:
  instances: {{ .Values.catalogueDb.replicas }}
  imageName: ghcr.io/cloudnative-pg/postgresql:17.6
  bootstrap:
    initdb:
      database: catalogue
      owner: catalogue
      secret:
        name: catalogue-db-credentials
      postInitApplicationSQLRefs:
        configMapRefs:
          - name: catalogue-db-schema
            key: schema.sql
  affinity:
    enablePodAntiAffinity: true
    podAntiAffinityType: required
    topologyKey: kubernetes.io/hostname
    nodeSelector: {{- include "shop.place" . | nindent 6 }}
  storage:
    size: 10Gi
  resources:
    requests:
      cpu: 250m
      memory: 512Mi
    limits:
      memory: 1Gi
