environment: Staging
catalogueDb:
  replicas: 1
queue:
  replicas: 1
