- finding: 7f3a19c2             # 8 or more digits of its fingerprint
  owner: team-orders
  reason: Migration to the managed cluster in Q1, runbook RB-12 covers restore
  until: 2027-03-31             # expiry date, within 365 days
  ticket: OPS-4411              # optional
- rule: SPOF7001
  node: orders-db               # id, alias, name or unique ID suffix
  entryPoints: [admin]          # optional: only while no other entry point is affected
  owner: team-orders
  reason: The admin pages may wait for a restore
  until: 2027-03-31
