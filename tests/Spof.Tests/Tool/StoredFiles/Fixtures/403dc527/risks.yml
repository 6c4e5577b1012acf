- finding: "56c587c1a17e720d"
  rule: SPOF7001
  node: 'k8s:shop/Deployment/blog'
  owner: 'team-blog'
  reason: 'Moves to the CDN in Q1'
  until: 2027-03-31
  ticket: 'OPS-1'
