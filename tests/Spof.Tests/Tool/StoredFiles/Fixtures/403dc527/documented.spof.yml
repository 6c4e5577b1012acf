version: 1
system: shop
owner: team-shop                # repository owner, used when merging: see fleet.md
inputs:
  environment: production
  manifests:
    include: ["deploy/**"]
    exclude: ["**/old/**"]
    terraform: [{ dir: infra, tfvars: [eu.tfvars], plan: infra/plan.json }]   # see clouds.md
    parameters: [infra/eu.bicepparam]
    helm: [{ chart: deploy/chart, release: shop, namespace: shop, values: [values-eu.yaml], set: [orders.replicas=3] }]   # see manifests.md
    kustomize: [deploy/overlays/eu]

targets: ["k8s@eu"]             # the deployments that are production, or [none]; "compose:." is the Compose project in the root

addresses:                      # the server of an unresolved address: a component, external, or none if production does not call it
  - { match: "Rates:Url", server: external }

programs:                       # where a project runs, if the files do not show it: see manifests.md
  - { project: Shop.Orders, runsIn: [orders, "orders-*"] }
  - { project: Shop.Legacy, runsIn: none }

entryPoints:                    # names, tiers and SLOs
  - name: checkout
    match: { node: "k8s:shop/Service/edge", path: "/orders" }   # a path of an Ingress, or a route of the program: "/orders/*", "POST /orders"
    tier: 0                     # 0 critical … 3; default 1, for consumers and jobs 2
    owner: team-checkout
    target: 99.95               # SLO in percent, checked by SPOF7030
    paths: { read: 99.99, write: 99.95 }    # separate read and write SLOs

nodes:                          # facts about components, by id or pattern
  - match: "host:db.acme.io"
    replicas: 2
    failover: automatic         # automatic | manual | none | activeActive
    domains: { zone: [a, b] }
    capacity: { max: 1200, load: 500, unit: rps, maxUtilisation: 80 }   # capacity per instance and total peak load;
                                                                        # overloaded above 80% (default 100)
    availability: 99.95         # in percent, as measured by callers; overrides the defaults
    mttr: 4h                    # mean time to repair: 90s, 30m, 4h, 2d
  - { match: "host:login.acme.io", sla: 99.9 }          # the provider's SLA, if you have no measurement
  - { match: "host:api.stripe.com", fallback: queue }   # cache | queue | alternate: a fallback that the code does not show
                                                        # none: no fallback, regardless of the code
  - { match: "k8s:monitoring/*", ignore: true }

links:                          # add, correct or remove (none) a dependency
  - { from: "code:Orders", to: "k8s:shop/Service/cache", strength: soft, reason: "a miss falls through" }
  - { from: orders, to: tax, routes: ["POST /orders"] }   # further routes that require it; "*" is all routes and jobs
  - { from: orders, to: tax, routes: ["/help/*", start-up], strength: none }   # routes that do not, and startup

premises:                       # answers that no other section holds; copy them from 'spof explain'
  - { confirm: "no retries come from Acme.Platform" }
  - { deny: "Drafts._items in src/Web/Drafts.cs must still be shared" }   # removes the findings that require it

rules:                          # severity by rule or ID prefix; the longest match applies
  SPOF7005: { level: none }     # error | warning | note | none (off)
  "SPOF7*": { level: warning }

gate:
  failOn: error
  coverage: 80                  # minimum coverage in percent (default 50); below it, the scan is inconclusive (exit code 4)
  budget: true                  # an entry point whose estimated availability misses its 'target' fails the scan (exit code 1)
  baseline: .spof/baseline.json # its findings do not fail the scan; 'spof baseline create' writes it
