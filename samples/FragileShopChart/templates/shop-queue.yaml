# RabbitMQ cluster operator: three brokers; the queues are quorum queues (declared by the services).
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: shop-queue
spec:
  replicas: {{ .Values.queue.replicas }}
  image: rabbitmq:4.1-management
  persistence:
    storage: 10Gi
  resources:
    requests:
      cpu: 250m
      memory: 1Gi
    limits:
      cpu: "1"
      memory: 1Gi
  rabbitmq:
    additionalConfig: |
      cluster_partition_handling = pause_minority
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - key: topology.kubernetes.io/region
                operator: In
                values: [{{ quote .Values.region }}]
              - key: topology.kubernetes.io/zone
                operator: In
                values: [{{ quote .Values.zone }}]
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: shop-queue
{{ include "shop.budget" "shop-queue" }}
