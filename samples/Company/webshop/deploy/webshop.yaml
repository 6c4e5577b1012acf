apiVersion: apps/v1
kind: Deployment
metadata:
  name: webshop
  namespace: shop
spec:
  replicas: 2
  selector:
    matchLabels: { app: webshop }
  template:
    metadata:
      labels: { app: webshop }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector:
                matchLabels: { app: webshop }
      containers:
        - name: webshop
          image: company/webshop:1.0
          env:
            - name: Services__Payments
              value: http://payments.pay.svc.cluster.local
---
apiVersion: v1
kind: Service
metadata:
  name: webshop
  namespace: shop
spec:
  type: LoadBalancer
  selector: { app: webshop }
  ports:
    - { port: 80, targetPort: 8080 }
