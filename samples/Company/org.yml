version: 1
system: company

# The manifests of payments name no namespace: its pipeline gives one.
repositories:
  - { match: payments, namespace: pay }
