apiVersion: v1
kind: ConfigMap
metadata:
  name: edge-nginx
data:
  nginx.conf: |
    {{- .Files.Get "files/edge.conf" | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: edge
  labels: {{- include "shop.labels" "edge" | nindent 4 }}
spec:
  replicas: {{ .Values.edge.replicas }}
  selector:
    matchLabels:
      app.kubernetes.io/name: edge
  template:
    metadata:
      labels: {{- include "shop.labels" "edge" | nindent 8 }}
    spec:
      nodeSelector: {{- include "shop.place" . | nindent 8 }}
      containers:
        - name: nginx
          image: nginx:1.29-alpine
          ports:
            - name: http
              containerPort: 8080
          volumeMounts:
            - name: configuration
              mountPath: /etc/nginx/nginx.conf
              subPath: nginx.conf
              readOnly: true
          readinessProbe:
            tcpSocket:
              port: http
            periodSeconds: 5
          livenessProbe:
            tcpSocket:
              port: http
            periodSeconds: 10
          resources:
            requests:
              cpu: 100m
              memory: 64Mi
            limits:
              memory: 128Mi
      volumes:
        - name: configuration
          configMap:
            name: edge-nginx
---
apiVersion: v1
kind: Service
metadata:
  name: edge
spec:
  type: LoadBalancer
  selector:
    app.kubernetes.io/name: edge
  ports:
    - name: http
      port: 80
      targetPort: http
