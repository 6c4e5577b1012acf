apiVersion: apps/v1
kind: Deployment
metadata:
  name: session-cache
  labels: {{- include "shop.labels" "session-cache" | nindent 4 }}
spec:
  replicas: {{ .Values.sessionCache.replicas }}
  selector:
    matchLabels:
      app.kubernetes.io/name: session-cache
  template:
    metadata:
      labels: {{- include "shop.labels" "session-cache" | nindent 8 }}
    spec:
      nodeSelector: {{- include "shop.place" . | nindent 8 }}
      containers:
        - name: redis
          image: redis:7.4-alpine
          args: ["--save", "", "--maxmemory", "200mb", "--maxmemory-policy", "allkeys-lru"]
          ports:
            - name: redis
              containerPort: 6379
          readinessProbe:
            exec:
              command: ["redis-cli", "ping"]
            periodSeconds: 5
          livenessProbe:
            exec:
              command: ["redis-cli", "ping"]
            periodSeconds: 10
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 256Mi
---
apiVersion: v1
kind: Service
metadata:
  name: session-cache
spec:
  selector:
    app.kubernetes.io/name: session-cache
  ports:
    - name: redis
      port: 6379
      targetPort: redis
