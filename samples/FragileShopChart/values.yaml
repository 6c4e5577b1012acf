# Production. The passwords are placeholders; a deployment puts its own in their place.
environment: Production
repository: registry.example.com/shop
region: eu-west-1
zone: eu-west-1a

edge:
  replicas: 1
sessionCache:
  replicas: 1
queue:
  replicas: 3
ordersDb:
  replicas: 1
  connection: Host=orders-db;Timeout=2;Command Timeout=2
  password: not-a-real-password-1
catalogueDb:
  replicas: 3
  connection: Host=catalogue-db-rw;Timeout=3;Command Timeout=4
  password: not-a-real-password-2
payments:
  apiKey: not-a-real-key-1

resources:
  requests: { cpu: 100m, memory: 128Mi }
  limits: { memory: 256Mi }
probes:
  readinessProbe: { httpGet: { path: /health/ready, port: http }, periodSeconds: 5 }
  livenessProbe: { httpGet: { path: /health/live, port: http }, periodSeconds: 10 }

services:
  storefront:
    replicas: 3
    settings:
      Services__Catalogue: http://catalogue
      Orders__BaseUrl: http://orders
      ConnectionStrings__Cache: session-cache:6379,syncTimeout=500
  catalogue:
    replicas: 3
    settings:
      ConnectionStrings__Cache: session-cache:6379,abortConnect=false,connectTimeout=500,syncTimeout=500
    secrets:
      ConnectionStrings__Catalogue: { name: catalogue-db-credentials, key: connection-string }
  orders:
    replicas: 3
    settings:
      Services__Inventory: http://inventory
      Payments__Currency: eur
      RabbitMq__Host: shop-queue
    secrets:
      ConnectionStrings__Orders: { name: orders-db-credentials, key: connection-string }
      Payments__ApiKey: { name: payments, key: api-key }
      RabbitMq__UserName: { name: shop-queue-default-user, key: username }
      RabbitMq__Password: { name: shop-queue-default-user, key: password }
  inventory:
    replicas: 1
    secrets:
      INVENTORY_DATABASE: { name: orders-db-credentials, key: connection-string }
  notifier:
    replicas: 2
    worker: true
    secrets:
      RabbitMq__UserName: { name: shop-queue-default-user, key: username }
      RabbitMq__Password: { name: shop-queue-default-user, key: password }
    probes:
      readinessProbe: { exec: { command: [sh, -c, "find /tmp/heartbeat -mmin -1 | grep -q ."] }, periodSeconds: 10 }
      livenessProbe: { exec: { command: [sh, -c, "find /tmp/heartbeat -mmin -5 | grep -q ."] }, initialDelaySeconds: 60, periodSeconds: 30 }
