apiVersion: apps/v1
kind: Deployment
metadata:
  name: payments
spec:
  replicas: 2
  selector:
    matchLabels: { app: payments }
  template:
    metadata:
      labels: { app: payments }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector:
                matchLabels: { app: payments }
      containers:
        - name: payments
          image: company/payments:1.0
          env:
            - name: ConnectionStrings__Ledger
              value: Host=ledger.data.svc.cluster.local;Database=ledger
---
apiVersion: v1
kind: Service
metadata:
  name: payments
spec:
  type: ClusterIP
  selector: { app: payments }
  ports:
    - { port: 80, targetPort: 8080 }
